import * as z from "zod";
import { Nomination } from "../nominations/nomination.ts";
import { Id, LocalDate, NonEmptyString } from "../primitives.ts";

/** Who could still have competed when a cluster or bloc voted on its places. */
export const EarlyVote = z.object({
  /** Absent if intake had ended. */
  intakeEnds: LocalDate.optional(),
  /** The last day for the units, if the province's office may type their papers until `intakeEnds`. */
  seasonCloses: LocalDate.optional(),
  /** The submitted dossiers that were not on the list. They come from lagging indexes, so they only warn. */
  rivals: z.array(z.object({ nominationId: Id, name: NonEmptyString })),
  /** Set if a list was cut, so that `rivals` may lack some. */
  hasMore: z.literal(true).optional(),
});
export type EarlyVote = z.infer<typeof EarlyVote>;

/** The fields that show whether a dossier competes in a cluster or bloc. */
export const PossibleRival = Nomination.pick({
  id: true,
  seasonId: true,
  award: true,
  allianceId: true,
  ownerId: true,
  nominee: true,
  state: true,
  route: true,
  current: true,
});
export type PossibleRival = z.infer<typeof PossibleRival>;
