import * as z from "zod";
import { Digest, Id, NonNegativeInt, PositiveInt, Slug } from "../primitives.ts";

/** The papers that often name several of a unit's nominees. */
export const ReusableSlot = z.enum(["submission-letter", "minutes"]);
export type ReusableSlot = z.infer<typeof ReusableSlot>;

/** A letter or minutes for which a reviewer returned a dossier. The stage record of `visit` has her reason. */
export const ReturnedPaper = z.object({
  slot: ReusableSlot,
  /** Of its files, sorted. */
  digests: z.array(Digest),
  /** `{digest} {degrees}` of each turned photo, sorted; absent before format 20. */
  turns: z.array(z.string()).optional(),
  nominationId: Id,
  visit: NonNegativeInt,
});
export type ReturnedPaper = z.infer<typeof ReturnedPaper>;

/** A unit's returned papers of one season. Each is listed once, with its first return. */
export const ReturnedPapers = z.object({
  ownerId: Slug,
  seasonId: Slug,
  papers: z.array(ReturnedPaper),
  version: PositiveInt,
});
export type ReturnedPapers = z.infer<typeof ReturnedPapers>;
