import { submissionLetterTemplates } from "../../../schemas/catalogue/documents/letter-templates.ts";
import type { DossierFile } from "../../../schemas/files/dossier.ts";
import type { ListedNomination } from "../../../schemas/nominations/nomination.ts";
import {
  ProvinceSubmission,
  SubmissionFile,
} from "../../../schemas/submissions/province-submission.ts";
import type {
  SubmissionCitation,
  SubmissionReference,
} from "../../../schemas/submissions/submission-reference.ts";
import { digestWithout } from "../../../schemas/values/audit-chain.ts";
import { currentFiles } from "../files/file-order.rules.ts";

/** The code after a submission's number. */
export const submissionCode = submissionLetterTemplates["provincial-alliance"].code;

/** Formats a submission's number as printed: `07/TTr-LMHTX`. */
export const formatSubmissionNumber = (number: number): string =>
  `${String(number).padStart(2, "0")}/${submissionCode}`;

/** Returns the facts by which other documents cite a submission. */
export const citeSubmission = ({
  number,
  date,
  issuer,
}: Pick<ProvinceSubmission, "date" | "issuer" | "number">): SubmissionCitation => ({
  number: formatSubmissionNumber(number),
  date,
  issuer,
});

/** The slots that hold a submission's uploads. */
export const submissionSlots = { signed: "submission-letter", minutes: "minutes" } as const;
export type SubmissionPart = keyof typeof submissionSlots;

/** Returns the accepted uploads of the signed document or the minutes, in page order. */
export const uploadsOfPart = (files: readonly DossierFile[], part: SubmissionPart) =>
  currentFiles(files).filter(({ slot }) => slot === submissionSlots[part]);

/** Pins uploads for the issued record. */
export const pinUploads = (files: readonly DossierFile[], part: SubmissionPart): SubmissionFile[] =>
  uploadsOfPart(files, part).map((file) => SubmissionFile.parse(file));

/** Hashes a submission without the fields that change while it is recorded on its nominations. */
export const hashSubmission = (
  submission: ProvinceSubmission,
  sha256: (text: string) => string,
): string => digestWithout(ProvinceSubmission.parse(submission), ["state", "version"], sha256);

/** Builds the reference that the listed nominations store; undefined before the issue. */
export const buildSubmissionReference = (
  submission: ProvinceSubmission,
  sha256: (text: string) => string,
): SubmissionReference | undefined =>
  submission.issue && {
    ...citeSubmission(submission),
    id: submission.id,
    hash: hashSubmission(submission, sha256),
    certificates: submission.issue.certificates,
    signedFiles: submission.issue.signed.length,
    minutesFiles: submission.issue.minutes.length,
  };

/** Names an issued submission's file in a URL, beside the ids of a dossier's own files. */
export const submissionFileName = (part: SubmissionPart, page: number): string =>
  `submission-${part}-${page}`;

/** Parses the result of `submissionFileName`; undefined for any other text. */
export const parseSubmissionFileName = (
  name = "",
): { readonly part: SubmissionPart; readonly index: number } | undefined => {
  const [, part, page] = /^submission-(signed|minutes)-([1-9]\d?)$/u.exec(name) ?? [];
  return part === "signed" || part === "minutes" ? { part, index: Number(page) - 1 } : undefined;
};

const sortKey = ({ date, issuer, number }: SubmissionCitation): string =>
  `${date} ${issuer} ${number.padStart(20, "0")}`;

/** Lists the distinct submissions of some nominations, oldest first. */
export const listSubmissionCitations = (
  nominations: readonly Pick<ListedNomination, "provinceSubmission">[],
): SubmissionCitation[] => {
  const references = nominations.flatMap(({ provinceSubmission }) => provinceSubmission ?? []);
  return [...new Map(references.map((reference) => [reference.id, reference])).values()]
    .toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
    .map(({ number, date, issuer }) => ({ number, date, issuer }));
};
