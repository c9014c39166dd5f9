import { formatDocumentNumber } from "#schemas/rules/paper-wording.rules.ts";
import { type CodedPaper, getIssuerCode } from "#schemas/submissions/issuer-code.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";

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
