import { type AwardCode, getAward, isNationalAward } from "#schemas/catalogue/awards.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { padDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatDocumentNumber } from "#schemas/rules/paper-wording.rules.ts";
import { isUnitMember } from "#schemas/rules/registry/namesakes.rules.ts";
import { type CodedPaper, getIssuerCode } from "#schemas/submissions/issuer-code.rules.ts";
import { getStandingNumber, ProvinceSubmission, SubmissionFile } from "#schemas/submissions/province-submission.ts";
import {
  type AnsweredLine,
  followPaperCorrections,
  type SubmissionAnswer,
} from "#schemas/submissions/submission-answer.ts";
import type {
  NumberAndDate,
  SubmissionCitation,
  SubmissionReference,
} from "#schemas/submissions/submission-reference.ts";
import { digestWithout } from "#schemas/values/audit-chain.ts";
import { currentFiles } from "../documents/file-order.rules.ts";

type Numbered = Pick<ProvinceSubmission, "kind" | "number"> & CodedPaper;

/** Returns the first part of a paper's code, which names its kind. */
export const getKindCode = ({ kind }: Pick<Numbered, "kind">): string => (kind === "decision" ? "QĐ" : "TTr");

/** Returns the code that is printed after a submission's number. */
export const getSubmissionCode = (paper: Omit<Numbered, "number">): string =>
  `${getKindCode(paper)}-${getIssuerCode(paper)}`;

/** Formats a submission's number as printed: `07/TTr-LMHTX`. A blank paper has a gap for the clerk. */
export const formatSubmissionNumber = (submission: Numbered): string =>
  `${formatDocumentNumber(submission.number ?? null)}/${getSubmissionCode(submission)}`;

/** Returns the number and date that a paper prints. Null leaves a gap. */
export const getPrintedNumberAndDate = ({ number, date }: Pick<ProvinceSubmission, "date" | "number">) =>
  number === undefined ? { number: null, date: null } : { number, date };

/** Returns the facts by which other documents cite a submission that has its number, after any correction. */
export const citeSubmission = (submission: ProvinceSubmission): SubmissionCitation =>
  citeAsFiled({ ...submission, ...getStandingNumber(submission) });

export const citeAsFiled = (submission: ProvinceSubmission): SubmissionCitation => ({
  number: formatSubmissionNumber(submission),
  date: submission.date,
  issuer: submission.issuer,
});

/** Returns the paper that grants a line. A decision has one number, even if its correction has left the line out. */
export function citeLine(submission: ProvinceSubmission, recorded: NumberAndDate): NumberAndDate {
  const { number, date } =
    submission.kind === "decision" && submission.renumbered ? citeSubmission(submission) : recorded;
  return { number, date };
}

/** Returns the paper of a refused or voided line. Such a line gets no correction of its own, and follows its paper's. */
export const citeUngrantedLine = (
  submission: ProvinceSubmission,
  line: AnsweredLine,
  answers: readonly SubmissionAnswer[],
): NumberAndDate => citeLine(submission, followPaperCorrections(line.answer, answers));

/** Returns a nomination's reference to its submission, with the number and date as they stand. */
export function citeProvinceSubmission({
  provinceSubmission,
  renumbered,
}: Pick<ListedNomination, "provinceSubmission" | "renumbered">): SubmissionReference | undefined {
  if (!provinceSubmission || !renumbered) return provinceSubmission;
  return { ...provinceSubmission, number: renumbered.number, date: renumbered.date };
}

/** Returns the kind of paper that lists an award's nominees. */
export function getSubmissionKind(award: AwardCode): ProvinceSubmission["kind"] {
  if (isNationalAward(award)) return undefined;
  return getAward(award).grantor === "provincial-alliance" ? "decision" : "proposal";
}

/** The slots that hold a submission's uploads. */
export const submissionSlots = {
  signed: "submission-letter",
  minutes: "minutes",
  answer: "evidence",
} as const;
export type UploadPart = keyof typeof submissionSlots;
/** The uploads that are pinned when a submission is sent. */
export type SubmissionPart = Exclude<UploadPart, "answer">;

/** Returns the accepted uploads of one part, in page order. */
export const uploadsOfPart = (files: readonly DossierFile[], part: UploadPart) =>
  currentFiles(files).filter(({ slot }) => slot === submissionSlots[part]);

/** Pins uploads for the issued record. */
export const pinUploads = (files: readonly DossierFile[], part: SubmissionPart): SubmissionFile[] =>
  uploadsOfPart(files, part).map((file) => SubmissionFile.parse(file));

/** Hashes a submission without the fields that change after it is sent. */
export const hashSubmission = (submission: ProvinceSubmission, sha256: (text: string) => string): string =>
  digestWithout(
    ProvinceSubmission.parse(submission),
    ["answeredEntries", "renumbered", "renumbering", "state", "version", "voidedEntries", "wasDrawnBlank"],
    sha256,
  );

/** Builds the reference that the listed nominations store; undefined before the issue. */
export const buildSubmissionReference = (
  submission: ProvinceSubmission,
  sha256: (text: string) => string,
): SubmissionReference | undefined =>
  submission.issue && {
    ...citeAsFiled(submission),
    id: submission.id,
    ...(submission.kind && { kind: submission.kind }),
    ...(submission.addressee !== undefined && { addressee: submission.addressee }),
    hash: hashSubmission(submission, sha256),
    certificates: submission.issue.certificates,
    ...(submission.issue.doubts && { doubts: submission.issue.doubts }),
    signedFiles: submission.issue.signed.length,
    minutesFiles: submission.issue.minutes.length,
  };

/** Names an issued submission's file in a URL, beside the ids of a dossier's own files. */
export const submissionFileName = (part: SubmissionPart, page: number): string => `submission-${part}-${page}`;

/** Parses the result of `submissionFileName`; undefined for any other text. */
export function parseSubmissionFileName(
  name = "",
): { readonly part: SubmissionPart; readonly index: number } | undefined {
  const [, part, page] = /^submission-(signed|minutes)-([1-9]\d?)$/u.exec(name) ?? [];
  return part === "signed" || part === "minutes" ? { part, index: Number(page) - 1 } : undefined;
}

const sortKey = ({ date, issuer, number }: SubmissionCitation): string =>
  `${date} ${issuer} ${padDecisionNumber(number, 20)}`;

/** Lists the distinct submissions of some nominations, oldest first. */
export function listSubmissionCitations(
  nominations: readonly Pick<ListedNomination, "provinceSubmission" | "renumbered">[],
): SubmissionCitation[] {
  const references = nominations.flatMap((nomination) => citeProvinceSubmission(nomination) ?? []);
  return [...new Map(references.map((reference) => [reference.id, reference])).values()]
    .toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
    .map(({ number, date, issuer }) => ({ number, date, issuer }));
}

export const listEmployerIds = ({ entries }: ProvinceSubmission): string[] =>
  entries.flatMap(({ name, nominee }) => (nominee && isUnitMember(name, nominee) ? nominee.organisationId : []));
