import * as z from "zod";
import { Instant, NonEmptyString, Slug } from "../primitives.ts";

/** A name that was corrected is the awardee's `own`, or that of `another` person or team of her unit. */
export const NameOwner = z.enum(["own", "another"]);
export type NameOwner = z.infer<typeof NameOwner>;

/** A name that an award bore before a correction. The office may change its answer, so no hash covers it. */
export const FormerName = z.object({
  name: NonEmptyString,
  /** Absent until the office has answered. A correction from before data format 21 did not ask. */
  whose: NameOwner.optional(),
  answered: z.object({ at: Instant, by: Slug }).optional(),
});
export type FormerName = z.infer<typeof FormerName>;
