import { z } from "zod";
import { AwardCodeSchema } from "../catalogue-codes.ts";
import { Id, Instant, LocalDate, NonEmptyString, NonNegativeInt, PositiveInt, Slug } from "../primitives.ts";
import { EarlyVote } from "./early-vote.ts";
import { EarlierCancellation } from "./session-actions.ts";
import { VoteRule } from "./vote-rule.ts";

const ByPerson = z.object({ personId: Slug, name: NonEmptyString, at: Instant });

/** What a cluster's votes were checked against. A bloc's record states ranks only. */
const ConferenceTerms = z.object({
  /** The rule in force on the day of the meeting. */
  rule: VoteRule,
  alliances: z.array(z.object({ id: Slug, name: NonEmptyString, isPresent: z.boolean() })),
  /** What the year's other votes had left. */
  placesByKind: VoteRule.shape.placesByKind,
});
export type ConferenceTerms = z.infer<typeof ConferenceTerms>;

/** What a record said when it was sent back. Its ranks are the ones entered, before any withdrawal moved them. */
const ReturnedVersion = z.object({
  date: LocalDate,
  entries: z.array(
    z.object({
      nominationId: Id,
      name: NonEmptyString,
      rank: PositiveInt.optional(),
      agree: NonNegativeInt.optional(),
    }),
  ),
  departureReason: NonEmptyString.optional(),
  returned: ByPerson.extend({ reason: NonEmptyString }),
});
export type ReturnedVersion = z.infer<typeof ReturnedVersion>;

/**
 * The result that a bloc or a cluster reached in a meeting instead of by ballot. It counts once somebody independent of
 * its authors confirms it. `confirming`: confirmed, but not yet on every nomination.
 */
export const BlocMeeting = z.object({
  id: Id,
  seasonId: Slug,
  clusterId: Slug,
  state: z.enum(["draft", "waiting", "confirming", "confirmed"]),
  date: LocalDate,
  /** How many of the bloc's members took part. */
  present: PositiveInt,
  members: PositiveInt,
  conference: ConferenceTerms.optional(),
  /** The nominees that were considered. One without a rank is not proposed. */
  entries: z.array(
    z.object({
      nominationId: Id,
      visit: PositiveInt,
      name: NonEmptyString,
      award: AwardCodeSchema,
      rank: PositiveInt.optional(),
      runnerUp: z.literal(true).optional(),
      /** It left the vote before the result was confirmed, and has no rank. */
      withdrawn: z.literal(true).optional(),
      /** The rank in the minutes, if a withdrawal has changed it. */
      minutedRank: PositiveInt.optional(),
      /** In a cluster: the nominee's alliance, which is recused, its kind of place and its votes. */
      allianceId: Slug.optional(),
      placeKind: z.enum(["alliance", "cooperative"]).optional(),
      agree: NonNegativeInt.optional(),
    }),
  ),
  /** Set if a conference's ranks are not what a ballot's count makes of its votes. */
  departure: z
    .object({ counted: z.array(z.object({ nominationId: Id, isTied: z.boolean() })), reason: NonEmptyString })
    .optional(),
  /** Nominees that the form gave a result for, although they could not be considered. */
  ignored: z.array(z.object({ nominationId: Id, name: NonEmptyString })).optional(),
  early: EarlyVote.optional(),
  /** The ballots on its nominees that were cancelled after voting began. Absent before data format 14. */
  cancelledBefore: z.array(EarlierCancellation).optional(),
  /** Everyone who entered or sent the result. None of them may confirm it. */
  authorIds: z.array(Slug),
  sent: ByPerson.optional(),
  /** The last time that it was sent back or withdrawn. */
  returned: ReturnedVersion.shape.returned.optional(),
  /** Oldest first, for the confirmer of the corrected record. Absent before data format 21. */
  returnedVersions: z.array(ReturnedVersion).optional(),
  confirmed: ByPerson.optional(),
  version: NonNegativeInt,
});
export type BlocMeeting = z.infer<typeof BlocMeeting>;
