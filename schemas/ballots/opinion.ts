import * as z from "zod";
import { FileType } from "../files/dossier.ts";
import { Digest, Id, Instant, Slug, NonNegativeInt, PositiveInt } from "../primitives.ts";

/** A scanned file of a written opinion, pinned to the S3 object version that was checked. */
const ScanFile = z.object({
  id: Id,
  name: z.string().min(1).max(120),
  size: NonNegativeInt,
  type: FileType,
  mediaType: z.string(),
  sha256: Digest,
  pages: PositiveInt.nullable(),
  key: z.string(),
  versionId: z.string(),
});

/** The maximum number of files (photographed pages) in one written opinion. */
export const maxOpinionFiles = 10;

/**
 * The scan of a written opinion: its first file and any added pages, each pinned to an S3 version. Adding a page
 * changes the id.
 */
export const PinnedScan = ScanFile.extend({ laterPages: z.array(ScanFile).optional() });
export type PinnedScan = z.infer<typeof PinnedScan>;

const receiptFields = {
  sessionId: Id,
  personId: Slug,
  receivedAt: Instant,
  /** The first reader, who alone opens it until she names the second. Absent before data format 20. */
  uploadedBy: Slug.optional(),
};

/** An uploaded scan of an absent member's written opinion, accepted or refused by the file check. */
export const OpinionScan = z.discriminatedUnion("state", [
  PinnedScan.extend({ ...receiptFields, state: z.literal("accepted") }),
  z.object({
    ...receiptFields,
    state: z.literal("refused"),
    id: Id,
    name: z.string().min(1).max(120),
    reason: z.string(),
  }),
]);
export type OpinionScan = z.infer<typeof OpinionScan>;
