import * as z from "zod";
import { Actor } from "../nominations/event.ts";
import { Instant, NonEmptyString } from "../primitives.ts";

/** The desk's wording of an awardee's line. Approval stores the printed form of `position` in `renamed`. */
export const Rewording = z.object({
  at: Instant,
  /** Everybody who has changed the line since it last stood as submitted. None of them may sign. */
  by: z.array(Actor).min(1),
  position: NonEmptyString.optional(),
  /** The nominee is an outsider, so the line names neither the nominating alliance nor its address. */
  omitsAlliance: z.literal(true).optional(),
});
