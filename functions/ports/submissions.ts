import type { DossierFile } from "../../schemas/files/dossier.ts";
import type { Id, Instant } from "../../schemas/primitives.ts";
import type { ProvinceSubmission } from "../../schemas/submissions/province-submission.ts";
import type { CertificateClaims } from "../../schemas/submissions/submission-reference.ts";
import type { UnsubmittedNomination } from "../../schemas/submissions/unsubmitted.ts";
import type { Page } from "./paging.ts";

/** Stores the provinces' submissions and the files uploaded for them. */
export type SubmissionStore = {
  readonly find: (id: Id) => Promise<ProvinceSubmission | undefined>;
  /** Lists an alliance's submissions, newest first, without the replaced ones. */
  readonly listByAlliance: (allianceId: string) => Promise<ProvinceSubmission[]>;
  /** Lists every upload, including refused and removed ones, oldest first. */
  readonly listFiles: (id: Id) => Promise<DossierFile[]>;
  /**
   * Saves a submission and any changed files. Saving it as `issuing` takes its number. Throws
   * `StaleWrite` if it changed since it was read, or if the number is taken.
   */
  readonly save: (
    submission: ProvinceSubmission,
    files?: readonly DossierFile[],
  ) => Promise<ProvinceSubmission>;
  /** Whether the alliance has issued another submission with this number in the year of `date`. */
  readonly isNumberTaken: (
    number: Pick<ProvinceSubmission, "allianceId" | "date" | "number"> & { readonly id?: string },
  ) => Promise<boolean>;
  /**
   * Lists the nominations that an alliance has appraised and no submission lists, oldest first. A
   * page holds as many as one submission can. The list is eventually consistent.
   */
  readonly listUnsubmitted: (
    allianceId: string,
    cursor?: string,
  ) => Promise<Page<UnsubmittedNomination>>;
};

/** Why a PDF does not count as a digitally signed copy of a drawn document. */
type SignedCopyFault =
  /** The drawn pages without any signature. */
  | "original"
  /** Other pages without a digital signature, such as a scan. */
  | "unsigned"
  | "broken"
  | "unsupported"
  | "appended"
  | "certificate-period"
  | "certificate-usage"
  | "other-document";

/**
 * Checks a PDF that was signed with other software. `verified` says nothing about who issued the
 * certificates, or whether they were revoked.
 */
export type SignedCopyChecker = (request: {
  readonly signed: Uint8Array;
  readonly drawn: Uint8Array;
  /** The time at which the certificates must be valid. */
  readonly at: Instant;
}) => Promise<
  | { readonly outcome: "verified"; readonly certificates: CertificateClaims[] }
  | { readonly outcome: SignedCopyFault }
>;
