import * as z from "zod";
import { AwardCodeSchema, StageNameSchema } from "./nomination.ts";
import { Id, Instant, Slug } from "./primitives.ts";

/*
 * What reports count, added up when it is written: a report reads a few sums, however much they are
 * the sum of.
 */

/** How many nominations for one award a season had, by the alliance that stands for them. */
export const NominationSum = z.object({
  seasonId: Slug,
  award: AwardCodeSchema,
  allianceId: Slug,
  nominated: z.int(),
  /** Those that came to an end. */
  ended: z.int(),
  firstTime: z.int(),
  cooperative: z.int(),
  chosen: z.int(),
  chosenFirstTime: z.int(),
  chosenCooperative: z.int(),
  /** Those that both their unit and an appraiser have scored, and the points of each. */
  scored: z.int().default(0),
  ownPoints: z.int().default(0),
  appraisedPoints: z.int().default(0),
});
export type NominationSum = z.infer<typeof NominationSum>;

/** How many awards of a kind a year brought to a province, or to an alliance itself; to neither without both. */
export const AwardSum = z.object({
  year: z.int(),
  award: z.string(),
  province: z.string().optional(),
  allianceId: Slug.optional(),
  awarded: z.int(),
});
export type AwardSum = z.infer<typeof AwardSum>;

/** A nominee by both orders. Equal ones share the better place. */
export const RankedNominee = z.object({
  nominationId: Id,
  name: z.string(),
  score: z.int(),
  byScore: z.int(),
  byVotes: z.int(),
  chosen: z.boolean(),
});
export type RankedNominee = z.infer<typeof RankedNominee>;

/** One list of one award, ordered once by votes and once by the appraised score. */
export const Comparison = z.object({
  sessionId: Id,
  title: z.string(),
  bodyName: z.string(),
  closedAt: Instant,
  award: AwardCodeSchema,
  /** Those whose places lie furthest apart first. */
  nominees: z.array(RankedNominee),
  /**
   * Pairs of nominees whose scores differ: how many there are, in how many the one with the lower
   * score had more votes, and in how many both had as many.
   */
  pairs: z.object({ all: z.int(), opposite: z.int(), level: z.int() }),
});
export type Comparison = z.infer<typeof Comparison>;

/** What the votes of an announced session say beside the scores. */
export const ComparedSession = z.object({
  seasonId: Slug,
  comparisons: z.array(Comparison),
});
export type ComparedSession = z.infer<typeof ComparedSession>;

const count = z.int().default(0);

/**
 * How many awards the decisions of half a year (`2021-H1`) granted, by season and province; without one, to units of
 * the national alliance. Each counts once as a collective's or a person's, and once by its unit.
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

/** What became of the dossiers that a stage dealt with in half a year, and how long that took. */
export const StageSum = z.object({
  half: z.string(),
  /** `revision` is the unit's own answer to a return. */
  stage: z.union([StageNameSchema, z.literal("revision")]),
  allianceId: Slug,
  advanced: count,
  returned: count,
  rejected: count,
  "not-chosen": count,
  /** Working days of all of them together, and how many came after their day. */
  days: count,
  late: count,
  /** Returns in which something was asked for, by what it was. */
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
