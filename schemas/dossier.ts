import * as z from "zod";
import { Digest, Id, Instant } from "./primitives.ts";
import { SlotSchema } from "./nomination.ts";
import { SealedScores } from "./scores.ts";

/** The kinds of file a dossier takes. */
export const FileType = z.enum(["pdf", "docx", "jpeg", "png", "heic"]);
export type FileType = z.infer<typeof FileType>;

/** Largest file, in bytes; the upload policy and the check both hold to it. */
export const largestFile = 20 * 1024 * 1024;

/** Most files in the evidence slot. */
export const mostEvidence = 10;

/** Most files (photographed pages, PDFs) that make up one document in any other slot. */
export const maxFilesPerDocument = 20;

/**
 * Most files in one dossier or list. A list's files are copied to each nomination in one DynamoDB
 * transaction, which takes 100 items: one per file and one per event.
 */
export const maxFilesPerDossier = 40;

/** A small upright JPEG as a `data:` URL, so that a page shows it without a further request. */
export const Thumbnail = z.object({
  url: z.string().startsWith("data:image/jpeg;base64,"),
  width: z.int().positive(),
  height: z.int().positive(),
});
export type Thumbnail = z.infer<typeof Thumbnail>;

/** Which upload form sent a file, and its index among the files that were chosen together. */
const UploadBatch = z.object({
  formId: Id,
  index: z.int().nonnegative(),
});

const received = {
  id: Id,
  nominationId: Id,
  slot: SlotSchema,
  /** As the sender called it, cleaned; for showing only, never a path. */
  name: z.string().min(1).max(120),
  size: z.int().nonnegative(),
  receivedAt: Instant,
  batch: UploadBatch.optional(),
};

/** Who answers for a paper that the system made of what was typed, and since when. */
export const Confirmed = z.object({ by: z.string(), email: z.email(), at: Instant });
export type Confirmed = z.infer<typeof Confirmed>;

/** One uploaded file after its check. Accepted bytes are pinned by key, version and digest. */
export const DossierFile = z.discriminatedUnion("state", [
  z.object({
    ...received,
    state: z.literal("accepted"),
    type: FileType,
    mediaType: z.string(),
    sha256: Digest,
    pages: z.int().positive().nullable(),
    key: z.string(),
    versionId: z.string(),
    /** Sort key within the slot. Files stored without one come first, oldest first. */
    position: z.int().positive().optional(),
    thumbnail: Thumbnail.optional(),
    /** Made of the text of the nomination; it leaves the dossier when that changes. */
    confirmed: Confirmed.optional(),
    /** Replaced or removed by the officer; kept because earlier dossier versions show it. */
    removed: z.boolean().default(false),
  }),
  z.object({
    ...received,
    state: z.literal("refused"),
    reason: z.string(),
    details: z.array(z.string()),
    removed: z.boolean().default(false),
  }),
]);
export type DossierFile = z.infer<typeof DossierFile>;
export type AcceptedFile = Extract<DossierFile, { state: "accepted" }>;

/** What was submitted at one time: text and files, sealed by one hash. Links are bound to the hash. */
export const DossierVersion = z.object({
  nominationId: Id,
  number: z.int().positive(),
  hash: Digest,
  nomineeName: z.string(),
  achievements: z.string(),
  earlierAwards: z.string(),
  /** Who wrote it for the cooperative, and who confirmed each part; nothing where the cooperative did itself. */
  written: z.object({ by: z.string(), confirmedBy: z.string() }).optional(),
  /** What the unit gave itself by its cluster's scale. */
  scores: SealedScores.optional(),
  /** In reading order. */
  fileIds: z.array(Id),
  /** Set when the hash also covers the order of `fileIds`; absent in formats 1 and 2. */
  ordered: z.literal(true).optional(),
  submittedAt: Instant,
});
export type DossierVersion = z.infer<typeof DossierVersion>;
