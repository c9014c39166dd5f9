import { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { SubmissionReference } from "#schemas/submissions/submission-reference.ts";
import { digestWithout } from "#schemas/values/audit-chain.ts";
import { citeAsFiled } from "./citations.rules.ts";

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
