import * as z from "zod";
import { Instant, NonEmptyString, Score, Slug } from "../primitives.ts";
import { Account } from "../registry/registry.ts";
import { Criterion } from "./scale.ts";

/**
 * The points that a checker or appraiser gives for a criterion, with a reason if they differ widely from earlier ones.
 */
export const AwardedPoints = z.object({
  points: Score,
  reason: z.string().max(1000).optional(),
});
export type AwardedPoints = z.infer<typeof AwardedPoints>;

/** A unit's self-assessment for one criterion. `points` is absent while it is incomplete. */
export const SelfAssessment = z.object({
  points: Score.optional(),
  reached: z.string().max(300),
  evidence: z.string().max(1000),
});
export type SelfAssessment = z.infer<typeof SelfAssessment>;

/** One criterion, copied from the scale, with the points from the unit, the checking alliance and the appraiser. */
export const ScoreLine = z.object({
  criterion: Criterion,
  self: SelfAssessment,
  checked: AwardedPoints.optional(),
  appraised: AwardedPoints.optional(),
});
export type ScoreLine = z.infer<typeof ScoreLine>;

/** A nomination's scores against its cluster's scale. */
export const ScoreSheet = z.object({
  /** When the unit last changed its own points. */
  at: Instant,
  lines: z.array(ScoreLine).min(1),
  /** The alliance, or in a bloc the unit, that was asked to check the points, and its deadline. */
  check: z.object({ allianceId: Slug, due: Instant }).optional(),
});
export type ScoreSheet = z.infer<typeof ScoreSheet>;

/** The part of a score sheet that a submitted dossier's hash covers. */
export const SubmittedScores = z.array(ScoreLine.pick({ criterion: true, self: true }));
export type SubmittedScores = z.infer<typeof SubmittedScores>;

export const ProposedScore = z.object({
  score: Score,
  /** On a scale: the new points of the criteria that change, by their ids. `score` is the total with them. */
  points: z.record(z.string(), Score).optional(),
  reason: NonEmptyString,
  by: Account,
  at: Instant,
});
