import type { Instant } from "#schemas/primitives.ts";
import type { FollowUp } from "#schemas/work/follow-up.ts";
import type { Lagging } from "../paging.ts";

/** The follow-ups that the sweep has yet to finish. Only the transaction of an act writes one. */
export type FollowUpStore = {
  /** Lists those that were written at or before a moment, oldest first. */
  readonly listUntil: (moment: Instant) => Lagging<FollowUp[]>;
  /** Removes a finished follow-up, unless a later act on the record has renewed it. */
  readonly clear: (followUp: FollowUp) => Promise<void>;
};
