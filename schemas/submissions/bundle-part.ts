import * as z from "zod";
import { Digest, Id, NonNegativeInt, PositiveInt } from "../primitives.ts";

/** A place in a bundle's contents: a folder, and a file within it. */
export const BundlePosition = z.object({ folder: NonNegativeInt, file: NonNegativeInt });
export type BundlePosition = z.infer<typeof BundlePosition>;

/** One ZIP file of a sent submission with its minutes and dossiers. */
export const BundlePart = z.object({
  number: PositiveInt,
  /** How many times the bundle had been packed again. Absent for its first packing. */
  repacking: PositiveInt.optional(),
  /** The votes that had no signed minutes, or only some of their pages, when this part was packed. */
  unsignedSessionIds: z.array(Id).optional(),
  key: z.string(),
  versionId: z.string(),
  sha256: Digest,
  size: NonNegativeInt,
  /** Where the next part starts. Absent in the last part. */
  next: BundlePosition.optional(),
});
export type BundlePart = z.infer<typeof BundlePart>;
