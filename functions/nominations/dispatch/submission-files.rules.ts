import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { SubmissionFile } from "#schemas/submissions/province-submission.ts";
import { currentFiles } from "../documents/file-order.rules.ts";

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

/** Names an issued submission's file in a URL, beside the ids of a dossier's own files. */
export const submissionFileName = (part: SubmissionPart, page: number): string => `submission-${part}-${page}`;

/** Parses the result of `submissionFileName`; undefined for any other text. */
export function parseSubmissionFileName(
  name = "",
): { readonly part: SubmissionPart; readonly index: number } | undefined {
  const [, part, page] = /^submission-(signed|minutes)-([1-9]\d?)$/u.exec(name) ?? [];
  return part === "signed" || part === "minutes" ? { part, index: Number(page) - 1 } : undefined;
}

/** Every PDF must have its facts. */
export type CheckedUpload = Pick<AcceptedFile, "copyFacts" | "type">;
