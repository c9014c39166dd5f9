import type { Deps } from "#functions/ports/deps.ts";
import { getAward, isPaperAward } from "#schemas/catalogue/awards.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import { scoreRules } from "#schemas/catalogue/votes/score-rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoringScale } from "#schemas/nominations/scale.ts";
import type { ScoreSheet } from "#schemas/nominations/scores.ts";
import { clusterSeat, competesIn, competitorIn } from "#schemas/rules/registry/cluster.rules.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { awaitsScoreCheck, pickCrossChecker } from "./scores.rules.ts";

/** Loads the scale on which a nomination is scored; undefined if its cluster has none or its award needs no scores. */
export async function loadScoringScale(
  { registry }: Pick<Deps, "registry">,
  { award, seasonId, ...nomination }: Pick<Nomination, "allianceId" | "award" | "ownerId" | "seasonId">,
): Promise<ScoringScale | undefined> {
  // A bloc's scale is not the one by which the national Alliance scores.
  if (isPaperAward(award) || !getAward(award).required.includes("score-sheet")) return undefined;
  const season = await registry.findSeason(seasonId);
  if (!season) return undefined;
  const [clusters, scales] = await Promise.all([
    registry.listClusters(season.year, season.allianceId),
    registry.listScales(season.year, season.allianceId),
  ]);
  const { clusterId } = clusterSeat(clusters, nomination);
  return scales.find((scale) => scale.clusterId === clusterId);
}

/**
 * Assigns another member to cross-check a score sheet on submission, unless it is already checked or the cluster has
 * voted.
 */
export async function assignScoreChecker(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  { scoreSheet, seasonId, ...nomination }: Nomination,
  stage: StageName,
): Promise<{ readonly scoreSheet?: ScoreSheet }> {
  if (!scoreSheet) return {};
  const { check: _previousCheck, ...sheet } = scoreSheet;
  if (!awaitsScoreCheck(sheet, stage)) return { scoreSheet };
  const season = await registry.findSeason(seasonId);
  const clusters = season ? await registry.listClusters(season.year, season.allianceId) : [];
  const cluster = clusters.find((one) => competesIn(one, nomination));
  const checker = cluster && pickCrossChecker(cluster.members, competitorIn(cluster, nomination));
  if (checker === undefined) return { scoreSheet: sheet };
  const due = dueAfterWorkingDays(clock.now(), scoreRules.workingDaysToCheck);
  return { scoreSheet: { ...sheet, check: { allianceId: checker, due } } };
}
