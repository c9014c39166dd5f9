import * as z from "zod";
import { FileType } from "../dossier.ts";
import { Digest, Id, Instant, Slug } from "../primitives.ts";

/** The bytes of a written opinion as they were checked: this version of this object, no other. */
const ScanFile = z.object({
  id: Id,
  name: z.string().min(1).max(120),
  size: z.int().nonnegative(),
  type: FileType,
  mediaType: z.string(),
  sha256: Digest,
  pages: z.int().positive().nullable(),
  key: z.string(),
  versionId: z.string(),
});

/** Most files (photographed pages) in one written opinion. */
export const maxOpinionFiles = 10;

/** The first file of an opinion and the pages added to it. Adding a page gives the whole a new id. */
export const PinnedScan = ScanFile.extend({ laterPages: z.array(ScanFile).optional() });
export type PinnedScan = z.infer<typeof PinnedScan>;

const received = { sessionId: Id, personId: Slug, receivedAt: Instant };

/** A paper that was sent in as an absent member's opinion, after its check. */
export const OpinionScan = z.discriminatedUnion("state", [
  PinnedScan.extend({ ...received, state: z.literal("accepted") }),
  z.object({
    ...received,
    state: z.literal("refused"),
    id: Id,
    name: z.string().min(1).max(120),
    reason: z.string(),
  }),
]);
export type OpinionScan = z.infer<typeof OpinionScan>;
