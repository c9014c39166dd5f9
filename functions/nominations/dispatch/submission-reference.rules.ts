import { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { SubmissionReference } from "#schemas/submissions/submission-reference.ts";
import { digestWithout } from "#schemas/values/audit-chain.ts";
import { citeAsFiled } from "./citations.rules.ts";

/**
 * The dossiers' chains hold a sent submission's hash, so it must leave out every field that changes afterwards. Each
 * field has a row, so that a new one does not compile until somebody has decided.
 */
const isHashed: Readonly<Record<keyof ProvinceSubmission, boolean>> = {
  id: true,
  allianceId: true,
  seasonId: true,
  kind: true,
  year: true,
  addressee: true,
  issuer: true,
  number: true,
  issuerCode: true,
  date: true,
  signer: true,
  statute: true,
  sharedMerit: true,
  collectivePrizeDong: true,
  individualPrizeDong: true,
  entries: true,
  ballots: true,
  contentHash: true,
  drawn: true,
  certificateSheets: true,
  listSource: true,
  issue: true,
  createdAt: true,
  answeredEntries: false,
  droppedRenumbering: false,
  renumbered: false,
  renumbering: false,
  state: false,
  version: false,
  voidedEntries: false,
  wasDrawnBlank: false,
};
const unhashedFields = ProvinceSubmission.keyof().options.filter((field) => !isHashed[field]);

export const hashSubmission = (submission: ProvinceSubmission, sha256: (text: string) => string): string =>
  digestWithout(ProvinceSubmission.parse(submission), unhashedFields, sha256);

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
