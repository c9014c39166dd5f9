import * as z from "zod";
import { Id, LocalDate, NonEmptyString } from "../primitives.ts";

/** Who could still have competed when a cluster or bloc voted on its places. */
export const EarlyVote = z.object({
  /** Absent if intake had ended. */
  intakeEnds: LocalDate.optional(),
  /** The submitted dossiers that were not on the list. They come from lagging indexes, so they only warn. */
  rivals: z.array(z.object({ nominationId: Id, name: NonEmptyString })),
});
export type EarlyVote = z.infer<typeof EarlyVote>;
