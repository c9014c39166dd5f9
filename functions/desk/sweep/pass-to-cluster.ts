import type { Cluster, Seat } from "../../../schemas/registry.ts";
import type { SessionHead } from "../../../schemas/session.ts";
import { dueAfter } from "../../../schemas/values/working-days.ts";
import { stageOf } from "../../../schemas/catalogue/stages.ts";
import { clusterSeat } from "../../../schemas/rules/cluster.rules.ts";
import type { World } from "../../ports/deps.ts";
import { mayRemind, seatKey } from "../desk.rules.ts";
import type { Standing } from "../heal-nomination.ts";

/**
 * Gives what waits for a cluster's vote to whoever leads that cluster now: a nomination may
 * have come before the clusters of its year, and a cluster may get another leader. One that is being voted
 * on stays where it is. Answers with the new holder of one that was passed on.
 */
export const passToCluster = (
  world: Pick<World, "clock" | "nominations" | "registry">,
  unfinished: readonly SessionHead[],
) => {
  const known = new Map<string, Promise<readonly Cluster[]>>();
  const clustersOf = (seasonId: string) => {
    const clusters = known.get(seasonId) ?? readClusters(world, seasonId);
    known.set(seasonId, clusters);
    return clusters;
  };
  return async ({ nomination, stage }: Standing): Promise<Seat | undefined> => {
    if (stage?.stage !== "cluster-vote" || stage.kind !== "vote" || stage.answer) return undefined;
    if (!mayRemind(nomination, unfinished)) return undefined;
    const next = clusterSeat(await clustersOf(nomination.seasonId), nomination);
    if (seatKey(next.holder) === seatKey(stage.holder)) return undefined;
    const at = world.clock.now();
    const due = dueAfter(at, stageOf(stage.stage).workingDays);
    const after = { ...nomination, ...next, due, updatedAt: at };
    const passed = { ...stage, holder: next.holder, due };
    const facts = {
      stage: stage.stage,
      from: stage.holder.organisationId,
      due,
      organisation: next.holder.organisationId,
    };
    await world.nominations.save({
      before: nomination,
      after,
      stage: passed,
      events: [{ kind: "reassigned", at, actor: { kind: "system" }, facts }],
    });
    return next.holder;
  };
};

const readClusters = async (
  { registry }: Pick<World, "registry">,
  seasonId: string,
): Promise<readonly Cluster[]> => {
  const season = await registry.season(seasonId);
  return season ? registry.clusters(season.year) : [];
};
