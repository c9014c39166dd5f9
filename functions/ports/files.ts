import type { Slot } from "../../schemas/catalogue/slots.ts";
import type { UploadTarget } from "../../schemas/upload-key.ts";
import type { AcceptedFile } from "../../schemas/dossier.ts";
import type { Inspection } from "../../schemas/inspection.ts";
import type { OpinionScan } from "../../schemas/ballots/opinion.ts";
import type { Id } from "../../schemas/primitives.ts";

/** A form that the browser posts straight to the store. */
export type UploadForm = {
  readonly url: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly largest: number;
};

/** A file as it came in. */
export type UploadedFile = {
  readonly bytes: Uint8Array;
  readonly name: string;
  readonly declaredType: string;
};

export type DossierFiles = {
  /**
   * A form that adds files to one slot, or replaces the file with the id `replaces` (`"all"`: every
   * file of the slot). The store enforces key, size and expiry.
   */
  readonly uploadForm: (
    nominationId: Id,
    slot: Slot,
    returnTo: string,
    replaces?: string,
  ) => Promise<UploadForm>;
  /** What an upload's key says; undefined when it is none of ours. */
  readonly placeOf: (key: string) => UploadTarget | undefined;
  /** A form for the scan of an absent member's opinion; with `add`, for a further page of it. */
  readonly opinionForm: (
    sessionId: Id,
    personId: string,
    returnTo: string,
    mode?: "add",
  ) => Promise<UploadForm>;
  readonly opinionPlaceOf: (
    key: string,
  ) => { readonly sessionId: Id; readonly personId: string; readonly adds: boolean } | undefined;
  /** The bytes of an upload, or of a paper that was kept. */
  readonly receive: (
    key: string,
    versionId: string,
  ) => Promise<UploadedFile | "too-large" | undefined>;
  /** Keeps the very bytes that were checked, and answers with their pinned version. */
  readonly keep: (
    ownerId: Id,
    fileId: Id,
    bytes: Uint8Array,
    mediaType: string,
  ) => Promise<{ readonly key: string; readonly versionId: string }>;
  /** SHA-256 of the bytes that lie there now. */
  readonly digestOf: (file: Pick<AcceptedFile, "key" | "versionId">) => Promise<string>;
  /** An address that shows exactly the checked bytes, for five minutes; `Altered` when others lie there. */
  readonly viewUrl: (
    file: Pick<AcceptedFile, "key" | "versionId" | "sha256" | "mediaType" | "type" | "name">,
  ) => Promise<string>;
};

/** Papers sent in as absent members' opinions, refused ones included. */
export type OpinionScans = {
  /** Those of one member, oldest first. */
  readonly of: (sessionId: Id, personId: string) => Promise<OpinionScan[]>;
  readonly keep: (scan: OpinionScan) => Promise<void>;
};

/** Judges a file by its content, in bounded time and memory. Never throws for bad content. */
export type Inspector = (file: {
  readonly bytes: Uint8Array;
  /** As the browser said; an empty or general one claims nothing. */
  readonly declaredType: string;
}) => Promise<Inspection>;
