import * as z from "zod";
import { AwardCodeSchema, StageNameSchema } from "./catalogue-codes.ts";
import { Id, Instant, Slug, Score } from "./primitives.ts";

/* Aggregates that are updated on write, so that a report reads a few rows regardless of data volume. */

/** Nomination counts for one season, award and provincial alliance. */
export const NominationSum = z.object({
  seasonId: Slug,
  award: AwardCodeSchema,
  allianceId: Slug,
  nominated: z.int(),
  /** Nominations that are closed. */
  ended: z.int(),
  firstTime: z.int(),
  cooperative: z.int(),
  chosen: z.int(),
  chosenFirstTime: z.int(),
  chosenCooperative: z.int(),
  /** How many of `chosen` were revoked later. */
  revoked: z.int().optional(),
  /** Nominations scored by both their unit and an appraiser. The next two fields total those scores. */
  scored: z.int().default(0),
  ownPoints: z.number().default(0),
  appraisedPoints: z.number().default(0),
});
export type NominationSum = z.infer<typeof NominationSum>;

/**
 * How many times an award was granted in a year to one province or one alliance. A row with neither `province` nor
 * `allianceId` counts the remaining awardees.
 */
export const AwardSum = z.object({
  year: z.int(),
  award: z.string(),
  province: z.string().optional(),
  allianceId: Slug.optional(),
  awarded: z.int(),
});
export type AwardSum = z.infer<typeof AwardSum>;

/** A nominee's rank by score and by votes. Tied nominees share the better rank. */
export const RankedNominee = z.object({
  nominationId: Id,
  name: z.string(),
  score: Score,
  byScore: z.int(),
  byVotes: z.int(),
  chosen: z.boolean(),
});
export type RankedNominee = z.infer<typeof RankedNominee>;

/** One award's nominees in a session, ranked both by votes and by appraised score. */
export const RankComparison = z.object({
  sessionId: Id,
  title: z.string(),
  bodyName: z.string(),
  closedAt: Instant,
  award: AwardCodeSchema,
  /** Sorted by the gap between the two ranks, largest first. */
  nominees: z.array(RankedNominee),
  /**
   * Pairs of nominees with different scores: `all` pairs, those where the lower score got more votes (`opposite`), and
   * those with equal votes (`level`).
   */
  pairs: z.object({ all: z.int(), opposite: z.int(), level: z.int() }),
});
export type RankComparison = z.infer<typeof RankComparison>;

/** The comparisons of votes with scores for one announced session. */
export const SessionRankComparisons = z.object({
  seasonId: Slug,
  comparisons: z.array(RankComparison),
});
export type SessionRankComparisons = z.infer<typeof SessionRankComparisons>;

const count = z.int().default(0);

/**
 * Awards granted by the decisions of a half-year (`2021-H1`), by season and province. No province means units of the
 * national alliance. Each award counts once by kind of nominee and once by kind of organisation.
 */
export const GrantSum = z.object({
  half: z.string(),
  seasonId: Slug,
  award: AwardCodeSchema,
  province: z.string().optional(),
  collective: count,
  individual: count,
  cooperative: count,
  "cooperative-union": count,
  "credit-fund": count,
  unit: count,
  "provincial-alliance": count,
  "national-alliance": count,
});
export type GrantSum = z.infer<typeof GrantSum>;

/** The outcomes and durations of the dossiers that one stage handled in a half-year. */
export const StageSum = z.object({
  half: z.string(),
  /** `revision` is the unit's response to a return. */
  stage: z.union([StageNameSchema, z.literal("revision")]),
  allianceId: Slug,
  advanced: count,
  returned: count,
  rejected: count,
  "not-chosen": count,
  /** The total working days taken, and the number of dossiers answered late. */
  days: count,
  late: count,
  /** Returns, counted by the slot or text that had to be corrected. */
  "submission-letter": count,
  "achievement-report": count,
  minutes: count,
  "score-sheet": count,
  initiative: count,
  "tax-confirmation": count,
  evidence: count,
  text: count,
});
export type StageSum = z.infer<typeof StageSum>;
