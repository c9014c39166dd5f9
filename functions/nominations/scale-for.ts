import { awardOf } from "../../schemas/catalogue/awards.ts";
import { scoreRules } from "../../schemas/catalogue/score-rules.ts";
import type { StageName } from "../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Scale } from "../../schemas/scale.ts";
import type { ScoreSheet } from "../../schemas/scores.ts";
import { dueAfter } from "../../schemas/values/working-days.ts";
import type { World } from "../ports/deps.ts";
import { clusterSeat } from "../../schemas/rules/cluster.rules.ts";
import { checkerOf, totalOf } from "./scores/scores.rules.ts";

/** By what a nomination is scored; undefined where its cluster has no scale, or its award asks for no scores. */
export const scaleFor =
  ({ registry }: Pick<World, "registry">) =>
  async ({
    award,
    allianceId,
    seasonId,
  }: Pick<Nomination, "allianceId" | "award" | "seasonId">): Promise<Scale | undefined> => {
    if (!awardOf(award).required.includes("score-sheet")) return undefined;
    const season = await registry.season(seasonId);
    if (!season) return undefined;
    const [clusters, scales] = await Promise.all([
      registry.clusters(season.year),
      registry.scales(season.year),
    ]);
    const { clusterId } = clusterSeat(clusters, { allianceId });
    return scales.find((scale) => scale.clusterId === clusterId);
  };

/** A score sheet as it is sent in: another alliance is asked to check it, unless one has, or the cluster has voted. */
export const sentToCheck =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async (
    { scoreSheet, allianceId, seasonId }: Nomination,
    stage: StageName,
  ): Promise<{ readonly scoreSheet?: ScoreSheet }> => {
    if (!scoreSheet) return {};
    const { check: _before, ...sheet } = scoreSheet;
    const early = stage === "province-review" || stage === "cluster-vote";
    if (!early || totalOf(sheet.lines, "checked") !== undefined) return { scoreSheet };
    const season = await registry.season(seasonId);
    const clusters = season ? await registry.clusters(season.year) : [];
    const members = clusters.find((one) => one.members.includes(allianceId))?.members ?? [];
    const checker = checkerOf(members, allianceId);
    if (checker === undefined) return { scoreSheet: sheet };
    const due = dueAfter(clock.now(), scoreRules.workingDaysToCheck);
    return { scoreSheet: { ...sheet, check: { allianceId: checker, due } } };
  };
