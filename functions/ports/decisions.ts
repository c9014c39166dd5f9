import type { FileReceipt, TrustedRoots } from "#schemas/audit/signing-keys.ts";
import type { Decision, DecisionReference, ListedDecision, IssuedFile, IssuedDocument } from "#schemas/decision.ts";
import type { CopyReplacement, ReplacementProgress } from "#schemas/documents/copy-replacement.ts";
import type { NumberInYear, ProducedDocument } from "#schemas/documents/produced-document.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { DecisionNumber, Id, Instant, LocalDate } from "#schemas/primitives.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import type { Lagging, Page } from "./paging.ts";

/** Limits on a decision's number that come from outside the table. */
export type NumberBounds = { readonly above?: number; readonly exactly?: DecisionNumber };

/** Stores award decisions and assigns their official numbers. */
export type DecisionStore = {
  readonly find: (id: Id) => Promise<Decision | undefined>;
  readonly findByNumber: (number: DecisionNumber, year: number) => Promise<Decision | undefined>;
  readonly save: (decision: Decision, mails?: readonly Mail[]) => Promise<Decision>;
  /** Saves several decisions atomically, each with an optimistic lock, and a follow-up for a cancelled one. Throws `StaleWrite` on a conflict. */
  readonly saveMany: (decisions: readonly Decision[], mails?: readonly Mail[]) => Promise<void>;
  /**
   * Saves a decision and reserves the number that the desk entered. Returns false, without saving, if another decision
   * has entered or been given it.
   */
  readonly saveWithEntry: (decision: Decision, mails?: readonly Mail[]) => Promise<boolean>;
  /** Whether every older decision that needs `signedPlaces` has them. */
  readonly arePlacesRecovered: () => Promise<boolean>;
  readonly markPlacesRecovered: () => Promise<void>;
  /** Finds the decision whose issued file has this SHA-256 hash. */
  readonly findByFileHash: (sha256: string) => Promise<Decision | undefined>;
  /**
   * Assigns the next number and the date, in the transaction that moves the decision to `numbered`. Idempotent: a
   * numbered decision is returned unchanged. The number is higher than `above` and passes over those that the desk has
   * entered for others, or it is `exactly` the one on a paper or in the archive.
   */
  readonly assignNumber: (decision: Decision, date: LocalDate, bounds?: NumberBounds) => Promise<Decision>;
  /** Lists the registry's award rows of a year, for comparison with the decisions. */
  readonly listAwardRows: (year: number) => Promise<PastAward[]>;
  /** Lists those of one award. */
  readonly listRowsOfAward: (year: number, award: string) => Promise<PastAward[]>;
  /** Counts them. Undefined if there are more than `limit`. */
  readonly countRowsOfAward: (year: number, award: string, limit: number) => Lagging<number | undefined>;
  /** Returns the decision id for each of these numbers of a year; undefined marks a gap. */
  readonly listIdsByNumber: (year: number, numbers: readonly DecisionNumber[]) => Promise<readonly (Id | undefined)[]>;
  /** Whether the desk has ever entered this number, even for a decision that has since given it up. */
  readonly wasEntered: (number: NumberInYear) => Promise<boolean>;
  /** Finds the decision with the year's highest number. */
  readonly findLatest: (year: number) => Promise<Decision | undefined>;
  readonly listSummaries: (seasonId: string) => Promise<DecisionReference[]>;
  /** Lists one page of a season's decisions, newest first. */
  readonly listPageBySeason: (seasonId: string, limit: number, cursor?: string) => Lagging<Page<Decision>>;
  /** Whether `listPageBySeason` continues from a cursor. It starts again for any other. */
  readonly isSeasonCursor: (seasonId: string, cursor: string) => boolean;
  /** `listPageBySeason` without the awardees. */
  readonly listBriefPageBySeason: (seasonId: string, limit: number, cursor?: string) => Lagging<Page<ListedDecision>>;
  /** Lists decisions that are neither published nor cancelled, by due date. */
  readonly listUnfinished: () => Lagging<Decision[]>;
  readonly listUnfinishedPage: (limit: number, cursor?: string) => Lagging<Page<Decision>>;
  /** Empty if the desk has never uploaded a replacement of the decision's signed copy. */
  readonly findReplacement: (decisionId: Id) => Promise<ReplacementProgress>;
  readonly saveReplacement: (progress: ReplacementProgress, mails?: readonly Mail[]) => Promise<void>;
  /** Lists those that wait for a confirmer or for their locked entry. */
  readonly listOpenReplacements: () => Lagging<ReplacementProgress[]>;
};

/** Adds the organisation's digital signature to a PDF, covering the whole file. */
export type DecisionSigner = (pdf: {
  readonly bytes: Uint8Array;
  readonly at: Instant;
  readonly reason: string;
  /** Only the system relies on a record copy, so it needs no certificate or timestamp. */
  readonly isRecordCopy?: boolean;
}) => Promise<Uint8Array>;

/**
 * Verifies a PDF's signature without contacting a certificate authority. `signer.publicKey` is the SHA-256 hash of the
 * key. Chains are checked against `roots`, or else the configured roots.
 */
export type SignatureReader = (
  pdf: Uint8Array,
  roots?: TrustedRoots,
) => Promise<{
  /** The roots to which the chains were found valid. */
  readonly roots: TrustedRoots;
  readonly valid: boolean;
  readonly coversWholeFile: boolean;
  readonly signer: { readonly name: string; readonly publicKey: string } | null;
  readonly digest: string;
  /** The signature's Reason field; empty if the file is unsigned. */
  readonly reason: string;
  /** The certificate's subject, whether it is a sample, and any errors in its chain to a configured root. */
  readonly certificate: {
    readonly name: string;
    readonly sample: boolean;
    readonly problems: readonly string[];
  } | null;
  /** The time stamp from a time-stamping authority, if there is one. */
  readonly stamp: {
    readonly at: Instant;
    readonly authority: string;
    readonly problems: readonly string[];
  } | null;
}>;

/**
 * Extracts the JSON data embedded in a decision PDF, or returns undefined. Trust it only if the PDF's signature is
 * valid.
 */
export type DecisionDataReader = (pdf: Uint8Array) => IssuedDocument | undefined;

/** Describes a PDF from the data that it embeds. This is only what the file says about itself. */
export type ClaimedDocumentReader = (pdf: Uint8Array) => ProducedDocument | undefined;

/**
 * Validates the configured seal image and certificate at the given time. Returns error messages for an administrator.
 */
export type SealCheck = (at: Instant) => Promise<readonly string[]>;

/** Returns the SHA-256 fingerprint of the public key that signs decisions. */
export type SigningKeyFingerprintLoader = () => Promise<string>;

/** Write-once storage for issued decision PDFs. */
export type DecisionArchive = {
  /** Stores a file unless the name already exists, and returns the stored file in either case. */
  readonly saveIfAbsent: (name: string, bytes: Uint8Array, retainUntil: Instant) => Promise<IssuedFile>;
  readonly read: (file: StoredFileRef) => Promise<Uint8Array>;
  /**
   * Lists the first version of each file in a folder, or of all files for `""`, ignoring later overwrites and
   * deletions.
   */
  readonly listByPrefix: (name: string) => Promise<StoredFileRef[]>;
};

/** Identifies one version of an S3 object. */
export type StoredFileRef = Pick<IssuedFile, "key" | "versionId">;

/** Write-once record of the decision numbers in use. Restoring the tables does not roll it back. */
export type NumberRegister = {
  /** Claims a number for a decision. Returns false if it belongs to another. Idempotent. */
  readonly claim: (number: NumberInYear, decisionId: Id) => Promise<boolean>;
  /** Lists a year's claimed numbers in ascending order. */
  readonly list: (year: number) => Promise<DecisionNumber[]>;
  /** Undefined if the number is free, or was only named by the operator in a restore. */
  readonly findHolder: (number: NumberInYear) => Promise<string | undefined>;
};

/** Write-once index, outside the tables, of what the system has issued. Writes are idempotent. */
export type IssuedIndex = {
  readonly addDocument: (sha256: string, document: ProducedDocument) => Promise<void>;
  readonly findDocument: (sha256: string) => Promise<ProducedDocument | undefined>;
  /** Whether the decisions from before this index have been added. */
  readonly isComplete: () => Promise<boolean>;
  readonly markComplete: () => Promise<void>;
  readonly addUnitDecision: (unitId: string, decision: NumberInYear) => Promise<void>;
  /** Lists the decisions that honour a unit. Only their signed files prove it. */
  readonly listUnitDecisions: (unitId: string) => Promise<NumberInYear[]>;
};

/** Write-once receipts of archived files and replacements of signed copies, signed with the checkpoint key. */
export type FileReceiptStore = {
  readonly add: (receipt: FileReceipt) => Promise<void>;
  /** Ignores a receipt whose signature is not valid. */
  readonly find: (sha256: string) => Promise<FileReceipt | undefined>;
  readonly addReplacement: (entry: CopyReplacement) => Promise<void>;
  /** In no order, and without entries whose signature is not valid. Read them through `loadSignedCopies`. */
  readonly listReplacements: (decisionId: Id) => Promise<CopyReplacement[]>;
  /** Whether the files from before data format 7 have been given their receipts. */
  readonly isComplete: () => Promise<boolean>;
  readonly markComplete: () => Promise<void>;
};

/** Write-once storage, by hash, for the files of decisions that were signed outside the system. */
export type SignedCopyArchive = {
  /** Locks an upload. Throws `Altered` unless it has this hash. Idempotent. */
  readonly lock: (upload: StoredFileRef, sha256: string, retainUntil: Instant) => Promise<void>;
  readonly isIntact: (sha256: string) => Promise<boolean>;
  /** Throws `Altered` if the file is missing or changed. */
  readonly createViewUrl: (sha256: string, name: string) => Promise<string>;
};
