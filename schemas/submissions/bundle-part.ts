import * as z from "zod";
import { Digest, NonNegativeInt, PositiveInt } from "../primitives.ts";

/** A place in a bundle's contents: a folder, and a file within it. */
export const BundlePosition = z.object({ folder: NonNegativeInt, file: NonNegativeInt });
export type BundlePosition = z.infer<typeof BundlePosition>;

/** One ZIP file of a sent submission with its minutes and dossiers. */
export const BundlePart = z.object({
  number: PositiveInt,
  key: z.string(),
  versionId: z.string(),
  sha256: Digest,
  size: NonNegativeInt,
  /** Where the next part starts. Absent in the last part. */
  next: BundlePosition.optional(),
});
export type BundlePart = z.infer<typeof BundlePart>;
