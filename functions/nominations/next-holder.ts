import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import { stageOf, type StageName } from "../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { Seat } from "../../schemas/registry.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { dueAfter } from "../../schemas/values/working-days.ts";
import type { World } from "../ports/deps.ts";
import { clusterSeat } from "../../schemas/rules/cluster.rules.ts";

/** With whom a nomination is, and until when; before a cluster's vote, which cluster. */
type Holding = {
  readonly holder: Seat;
  readonly clusterId?: string;
  readonly due: Instant;
};

/**
 * Who gets a nomination that goes to a stage now, and until when. A completed dossier goes back to the
 * seat that returned it.
 */
export const nextHolder =
  (world: Pick<World, "clock" | "nominations" | "registry">) =>
  async (nomination: Nomination, stage: StageName): Promise<Holding> => {
    const returned = await seatThatReturned(world, nomination, stage);
    return {
      ...(returned ? { holder: returned } : await usualSeat(world, nomination, stage)),
      due: dueAfter(world.clock.now(), stageOf(stage).workingDays),
    };
  };

/**
 * The seat that asked for a dossier to be completed and was promised to see it again, also where the
 * desk had given it that review. Undefined when there was no such review, or nobody sits there any more.
 */
const seatThatReturned = async (
  { nominations, registry, clock }: Pick<World, "clock" | "nominations" | "registry">,
  { id, visit }: Nomination,
  stage: StageName,
): Promise<Seat | undefined> => {
  // The visit of a completed dossier is its revision; what returned it is the one before.
  const before = visit > 1 ? await nominations.stage(id, visit - 1) : undefined;
  if (before?.kind !== "review" || before.stage !== stage) return undefined;
  if (before.answer?.outcome !== "returned") return undefined;
  const holders = await registry.holdersOf(before.holder, dayOf(clock.now()));
  return holders.length > 0 ? before.holder : undefined;
};

/** For a vote, the seat that opens the session. */
const usualSeat = async (
  { registry }: Pick<World, "registry">,
  nomination: Nomination,
  stage: StageName,
): Promise<Omit<Holding, "due">> => {
  switch (stage) {
    case "province-review":
      return { holder: { role: "reviewer", organisationId: nomination.allianceId } };
    case "cluster-vote": {
      const season = await registry.season(nomination.seasonId);
      return clusterSeat(season ? await registry.clusters(season.year) : [], nomination);
    }
    case "appraisal":
    case "council-vote":
      return { holder: { role: "desk", organisationId: nationalAllianceId } };
    case "decision":
      return { holder: { role: "chairman", organisationId: nationalAllianceId } };
  }
};
