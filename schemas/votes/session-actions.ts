import * as z from "zod";
import { Id, Instant, Slug, PositiveInt, NonEmptyString } from "../primitives.ts";
import { Seat } from "../registry/registry.ts";

const actorAndTime = { by: Slug, at: Instant };

/** Eligible nominees who were deferred to a later session, and the reason. */
export const DeferredNominees = z.object({
  reason: NonEmptyString,
  nominees: z.array(z.object({ nominationId: Id, name: z.string() })).min(1),
});
export type DeferredNominees = z.infer<typeof DeferredNominees>;

/** An extension of a round's closing time. Voters are notified once per extension. */
export const RoundExtension = z.object({
  ...actorAndTime,
  round: PositiveInt,
  from: Instant,
  to: Instant,
  /** For an automatic extension, where `by` is `system`: the voters whose invitation had not arrived. */
  unreached: z.array(NonEmptyString).min(1).optional(),
  /** For an automatic extension after an outage: how long voting was impossible. */
  lostSeconds: PositiveInt.optional(),
});
export type RoundExtension = z.infer<typeof RoundExtension>;

/** Records that a round's voters were reminded by hand. */
export const RoundReminder = z.object({
  ...actorAndTime,
  round: PositiveInt,
  /** Only undelivered invitations were sent again, which does not count as a reminder. */
  invitationsOnly: z.literal(true).optional(),
});
export type RoundReminder = z.infer<typeof RoundReminder>;

/**
 * A handover of a member's seat during an open round. It does not reveal whether the seat had voted; only the ballot
 * box knows who may still vote.
 */
export const SeatHandover = z.object({
  ...actorAndTime,
  /** The member under whom the electorate lists the seat. */
  memberId: Slug,
  personId: Slug,
  name: z.string(),
  email: z.email(),
  recusedFrom: z.array(Id),
});
export type SeatHandover = z.infer<typeof SeatHandover>;

/** Why a session was cancelled before its count. */
export const SessionCancellation = z.object({
  ...actorAndTime,
  reason: NonEmptyString,
  /** The number of ballots in the box, if there were any. */
  cast: PositiveInt.optional(),
});
export type SessionCancellation = z.infer<typeof SessionCancellation>;

/** An earlier session on some of the same nominees that was cancelled after ballots were cast. */
export const EarlierCancellation = SessionCancellation.extend({ title: NonEmptyString });
export type EarlierCancellation = z.infer<typeof EarlierCancellation>;

/** Records that a round closed early because no outstanding ballot could matter. */
export const EarlyClosing = z.object({ ...actorAndTime, round: PositiveInt, from: Instant });
export type EarlyClosing = z.infer<typeof EarlyClosing>;

/** The wait for the chair's tie-break: how many times the chair was asked, the deadline, and when it lapsed. */
export const ChairWait = z.object({
  asked: PositiveInt,
  due: Instant,
  lapsed: Instant.optional(),
  /** The person who is being asked, and those who were asked before and stayed silent. */
  chairId: Slug.optional(),
  silentIds: z.array(Slug).optional(),
  /** In which seat and since when `chairId` is asked. Absent before data format 15, until the next reminder. */
  seat: Seat.optional(),
  since: Instant.optional(),
});
export type ChairWait = z.infer<typeof ChairWait>;

/** The nominees who got no result because they were frozen at the announcement. */
export const WithheldNominees = z.object({ at: Instant, nominationIds: z.array(Id).min(1) });
export type WithheldNominees = z.infer<typeof WithheldNominees>;

/** The offices that may break a national vote's tie. */
export const TieOffice = z.enum(["cluster-leader", "cluster-deputy", "council-chair", "chairman"]);
export type TieOffice = z.infer<typeof TieOffice>;

/** The chair's ruling on a tie that remained after the last round. */
export const ChairDecision = z.object({
  ...actorAndTime,
  name: NonEmptyString,
  /** Absent in a bloc, whose reviewer always decides, and before data format 16. */
  office: TieOffice.optional(),
  reason: NonEmptyString,
  /** Exactly as many of the tied nominees as there were places left. */
  chosen: z.array(Id),
  /** Those of `chosen` that a bloc proposes for the lesser award. */
  runnersUp: z.array(Id).optional(),
});
export type ChairDecision = z.infer<typeof ChairDecision>;

/** A nominee that left the vote after the list was fixed. */
export const WithdrawnNominee = z.object({
  nominationId: Id,
  at: Instant,
  /** The first round without it. The chair's tie-break counts as the round after the last. */
  round: PositiveInt,
});
export type WithdrawnNominee = z.infer<typeof WithdrawnNominee>;
