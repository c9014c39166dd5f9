import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { clusterVoteDue, dispatchDue } from "#schemas/rules/intake.rules.ts";
import { dispatchSeat } from "#schemas/rules/provincial.rules.ts";
import { clusterSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dueOfWait } from "#schemas/values/working-days.ts";
import { deskSeat } from "#schemas/work/obligation.ts";

/** The seat that holds a nomination and its due date, plus the cluster for a cluster vote. */
type HolderAssignment = {
  readonly holder: Seat;
  readonly clusterId?: string;
  readonly due: Instant;
};

/**
 * Determines the seat and due date for a nomination entering a stage. A resubmitted dossier goes back to the seat that
 * returned it.
 */
export async function determineNextHolder(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  nomination: Nomination,
  stage: StageName,
): Promise<HolderAssignment> {
  const returningSeat = await findReturningSeat(deps, nomination, stage);
  const assignment: Omit<HolderAssignment, "due"> = returningSeat
    ? { holder: returningSeat }
    : await findDefaultHolder(deps, nomination, stage);
  return { ...assignment, due: await findDue(deps, { ...nomination, clusterId: assignment.clusterId }, stage) };
}

/** One vote or submission lists a season's nominees, so it is not late while more may come. */
async function findDue(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  { seasonId, clusterId }: Nomination,
  stage: StageName,
): Promise<Instant> {
  const now = clock.now();
  const season = stage === "dispatch" || clusterId !== undefined ? await registry.findSeason(seasonId) : undefined;
  if (!season) return dueOfWait(stage, now);
  return stage === "dispatch" ? dispatchDue(season, now) : clusterVoteDue(season, now);
}

/**
 * Finds the seat that returned the dossier, which sees it again even if it got the review by reassignment. Undefined if
 * there was no such review or the seat is now vacant.
 */
async function findReturningSeat(
  { nominations, registry, clock }: Pick<Deps, "clock" | "nominations" | "registry">,
  { id, visit, state, dossierVersion }: Nomination,
  stage: StageName,
): Promise<Seat | undefined> {
  const wasReturned = state === "returned" || dossierVersion > 1;
  // On resubmission the current stage is the revision, so the returning stage is the previous one.
  const previousStage = wasReturned && visit > 1 ? await nominations.findStage(id, visit - 1) : undefined;
  if (previousStage?.kind !== "review" || previousStage.stage !== stage) return undefined;
  if (previousStage.answer?.outcome !== "returned") return undefined;
  const holders = await registry.listSeatHolders(previousStage.holder, toLocalDate(clock.now()));
  return holders.length > 0 ? previousStage.holder : undefined;
}

/** Returns a stage's default holder. For a vote, that is the seat that opens the session. */
async function findDefaultHolder(
  { registry }: Pick<Deps, "registry">,
  nomination: Nomination,
  stage: StageName,
): Promise<Omit<HolderAssignment, "due">> {
  switch (stage) {
    case "province-review":
      return { holder: { role: "reviewer", organisationId: nomination.allianceId } };
    case "cluster-vote": {
      const season = await registry.findSeason(nomination.seasonId);
      const clusters = season ? await registry.listClusters(season.year, season.allianceId) : [];
      return clusterSeat(clusters, nomination, season);
    }
    case "appraisal":
    case "council-vote":
      return { holder: deskSeat };
    case "dispatch":
      return { holder: dispatchSeat(nomination) };
    case "decision":
      return { holder: { role: "chairman", organisationId: nationalAllianceId } };
  }
}
