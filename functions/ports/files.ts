import type { OpinionScan } from "#schemas/ballots/opinion.ts";
import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { FileSource } from "#schemas/documents/export.ts";
import type { WordText } from "#schemas/documents/word-text.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import type { FileInspection } from "#schemas/files/inspection.ts";
import type { DroppedUpload } from "#schemas/files/received-file.ts";
import type { UploadTarget } from "#schemas/files/upload-key.ts";
import type { Id, Instant } from "#schemas/primitives.ts";

type OpinionUploadTarget = Pick<OpinionScan, "personId" | "sessionId" | "uploadedBy">;

/** A presigned form that the browser posts directly to S3. */
export type UploadForm = {
  readonly url: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly maxBytes: number;
};

/** An uploaded file before inspection, with the name and media type that the browser sent. */
export type UploadedFile = {
  readonly bytes: Uint8Array;
  readonly name: string;
  readonly declaredType: string;
  readonly sentAt?: Instant | undefined;
};

export type IncomingUpload = {
  readonly id: Id;
  readonly key: string;
  readonly versionId: string;
  readonly sentAt?: Instant | undefined;
};

/** What browsers have uploaded, checked or not. All reads are strongly consistent. */
export type UploadInbox = {
  /** Lists the uploads under `incoming/{folder}/`. */
  readonly list: (folder: string) => Promise<IncomingUpload[]>;
  /** Reads the name that the browser sent, without the unchecked content. */
  readonly readName: (upload: IncomingUpload) => Promise<string>;
  readonly findDropped: (id: Id) => Promise<DroppedUpload | undefined>;
  readonly saveDropped: (upload: DroppedUpload) => Promise<void>;
  /** How many checks of an upload have begun and not ended. */
  readonly countCutOffTries: (id: Id) => Promise<number>;
  readonly saveCutOffTries: (id: Id, count: number) => Promise<void>;
};

/** Stores uploaded files and creates presigned upload forms and download URLs. */
export type DossierFileStore = {
  /**
   * Creates a form that adds files to a slot, or replaces the file with the id `replaces` (`"all"` for every file of
   * the slot). S3 enforces the key, size and expiry.
   */
  readonly createUploadForm: (nominationId: Id, slot: Slot, returnTo: string, replaces?: string) => Promise<UploadForm>;
  /** Creates a form for the files of a unit's answer to a question. */
  readonly createAnswerUploadForm: (nominationId: Id, question: number, returnTo: string) => Promise<UploadForm>;
  /** Parses the S3 key of an upload. Returns undefined if it is not a dossier upload key. */
  readonly parseUploadKey: (key: string) => UploadTarget | undefined;
  /**
   * Creates a form for the scan of an absent member's written opinion. With `add`, the upload is an additional page.
   */
  readonly createOpinionUploadForm: (
    target: OpinionUploadTarget & { readonly uploadedBy: string },
    returnTo: string,
    mode?: "add",
  ) => Promise<UploadForm>;
  readonly parseOpinionKey: (key: string) => (OpinionUploadTarget & { readonly isExtraPage: boolean }) | undefined;
  /** Downloads an upload or a stored file. Returns undefined if that version does not exist. */
  readonly download: (key: string, versionId: string) => Promise<UploadedFile | "too-large" | undefined>;
  /** Stores the exact bytes that were inspected, and returns their S3 key and version. */
  readonly save: (
    ownerId: Id,
    fileId: Id,
    bytes: Uint8Array,
    mediaType: string,
  ) => Promise<{ readonly key: string; readonly versionId: string }>;
  /** Computes the SHA-256 hash of the stored object. */
  readonly computeHash: (file: Pick<AcceptedFile, "key" | "versionId">) => Promise<string>;
  /**
   * Creates a download URL that is valid for five minutes. Throws `Altered` if the stored bytes no longer match the
   * file's hash.
   */
  readonly createViewUrl: (
    file: Pick<AcceptedFile, "key" | "versionId" | "sha256" | "mediaType" | "name"> & {
      readonly type: AcceptedFile["type"] | "zip";
    },
  ) => Promise<string>;
};

/** Signs a five-minute link to the store itself, without checking the file. Undefined for a signed copy that is missing. */
export type DownloadSigner = (source: FileSource) => Promise<string | undefined>;

/** Stores the records of scanned written opinions from absent members, including rejected scans. */
export type OpinionScanStore = {
  /** Lists one member's scans, oldest first. */
  readonly listByMember: (sessionId: Id, personId: string) => Promise<OpinionScan[]>;
  readonly save: (scan: OpinionScan) => Promise<void>;
  /** Saves a scan that adds a page to the previous one. Throws `StaleWrite` if another page was added to that first. */
  readonly saveContinued: (scan: OpinionScan, previousId: Id) => Promise<void>;
};

/** Validates an uploaded file by its content, in bounded time and memory. Never throws for bad content. */
export type FileInspector = (file: {
  readonly bytes: Uint8Array;
  /** The media type sent by the browser. An empty or generic type is ignored. */
  readonly declaredType: string;
}) => Promise<FileInspection>;

/** Extracts the text of a Word file within the inspection's limits; undefined if it cannot. */
export type WordTextReader = (bytes: Uint8Array) => WordText | undefined;
