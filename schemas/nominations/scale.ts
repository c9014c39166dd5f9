import * as z from "zod";
import { scoreRules } from "../catalogue/votes/score-rules.ts";
import { Slug, NonNegativeInt } from "../primitives.ts";

const shortText = z.string().min(1).max(300);

/** One criterion of a cluster's scoring scale: what is measured, its data source and its maximum points. */
export const Criterion = z.object({
  /** Stable for as long as the name is unchanged. */
  id: Slug,
  name: shortText,
  unit: shortText,
  /** The target, as the cluster words it. */
  target: shortText.optional(),
  /** Where the figure comes from. */
  source: shortText,
  /** The maximum points. */
  most: z.int().min(1).max(scoreRules.totalPoints),
});
export type Criterion = z.infer<typeof Criterion>;

/** A cluster's scoring criteria for one year. Their maximum points add up to `scoreRules.totalPoints`. */
export const ScoringScale = z.object({
  clusterId: Slug,
  /** Set for a bloc's scale. */
  allianceId: Slug.optional(),
  year: z.int().min(2000).max(2100),
  criteria: z.array(Criterion).min(1).max(scoreRules.maxCriteria),
  /** The scale has been used for scoring and can no longer change. */
  used: z.boolean().default(false),
  version: NonNegativeInt,
});
export type ScoringScale = z.infer<typeof ScoringScale>;
