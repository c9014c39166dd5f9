import * as z from "zod";
import { Instant } from "../primitives.ts";

/** What happened to the record. Each kind has one finisher in `finish-follow-ups.ts`. */
export const FollowUpKind = z.enum([
  // The id of a nomination that was withdrawn or refused while its workflow waited.
  "closed-nomination",
  // The id of a draft decision that was cancelled, sent back or replaced.
  "cancelled-decision",
  // The id of a meeting whose record was sent, returned or confirmed.
  "answered-meeting",
  // The id of a submission whose signed copy, answer or corrected number was recorded.
  "recorded-paper",
  // The id of a session whose reminder had more emails than its transaction.
  "reminded-voters",
  // The id of a nomination whose unit answered a request of the council.
  "answered-request",
  // The id of a recorded grant that was refused or withdrawn.
  "voided-grant",
  // The id of a list of old awards that was saved or withdrawn.
  "award-list",
  // The id of a campaign year.
  "opened-pledges",
  "extended-pledges",
  // The id of a proposal for which the council was asked.
  "answered-proposal",
  // The number of an event in the seat log.
  "changed-address",
  "changed-places",
  "changed-seat",
  "opened-season",
  "removed-season",
  "rescheduled-season",
]);
export type FollowUpKind = z.infer<typeof FollowUpKind>;

/**
 * Says that the consequences of an act on a record may be unfinished. It carries no instruction: the finisher reads the
 * record as it is then, so a stale or forged follow-up does only what is due anyway.
 */
export const FollowUp = z.object({
  kind: FollowUpKind,
  recordId: z.string().min(1),
  /** When the act was saved. */
  at: Instant,
});
export type FollowUp = z.infer<typeof FollowUp>;
