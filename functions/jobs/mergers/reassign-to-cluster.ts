import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import type { NominationWorkflowState } from "#functions/nominations/stages/reconcile-nomination.ts";
import { isCoveredBySession } from "#functions/nominations/stages/waiting.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { listHolderIds } from "#functions/who-may-act/list-holder-ids.ts";
import { getStageRule } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Cluster, Seat } from "#schemas/registry/registry.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { clusterVoteDue } from "#schemas/rules/intake.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { clusterSeat, overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { seatKey } from "#schemas/work/obligation.ts";

/**
 * Creates a function that reassigns a nomination awaiting a cluster vote to the cluster's current leader. This is
 * needed when a nomination predates its year's clusters or the leader changes. One for which its bloc has no place left
 * goes to the reviewer. Those in a running vote are skipped. The function returns the new holder, or undefined if
 * nothing changed.
 */
export function createClusterReassigner(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  unfinished: readonly SessionSummary[],
) {
  const clustersBySeason = new Map<string, Promise<readonly Cluster[]>>();
  const cachedClusters = (seasonId: string) => {
    const clusters = clustersBySeason.get(seasonId) ?? loadSeasonClusters(deps, seasonId);
    clustersBySeason.set(seasonId, clusters);
    return clusters;
  };
  return async ({ nomination, stage }: NominationWorkflowState): Promise<Seat | undefined> => {
    if (stage?.stage !== "cluster-vote" || stage.kind !== "vote" || stage.answer) return undefined;
    if (isFrozen(nomination) || isCoveredBySession(unfinished, nomination, stage.stage)) return undefined;
    const owner = isProvincial(nomination) ? nomination : {};
    const led = clusterSeat(await cachedClusters(nomination.seasonId), nomination, owner);
    const lacksPlace = isProvincial(nomination) && nomination.wait?.voteObstacle === "places";
    const next =
      lacksPlace || (await isBlocLeaderGone(deps, led.holder)) ? { ...led, holder: overseerSeat(owner) } : led;
    const hasOtherBloc = isProvincial(nomination) && next.clusterId !== nomination.clusterId;
    const isInPlace = seatKey(next.holder) === seatKey(stage.holder) || isWithReviewer(nomination);
    if (nomination.blocMeeting || (isInPlace && !hasOtherBloc)) return undefined;
    const at = deps.clock.now();
    const season =
      next.clusterId === undefined || lacksPlace ? undefined : await deps.registry.findSeason(nomination.seasonId);
    const due = season ? clusterVoteDue(season, at) : dueAfterWorkingDays(at, getStageRule(stage.stage).workingDays);
    const { clusterId: _clusterId, ...extended } = extendDeadline(nomination, {
      to: due,
      at,
      reason: "reassigned",
    });
    const wait = { ...extended.wait, ...(lacksPlace && !hasOtherBloc && ({ voteObstacle: "places" } as const)) };
    const after = { ...extended, ...next, wait, updatedAt: at };
    const updatedStage = { ...stage, holder: next.holder, due };
    const facts = {
      stage: stage.stage,
      from: stage.holder.organisationId,
      due,
      organisation: next.holder.organisationId,
    };
    await saveEdit(deps, {
      before: nomination,
      after,
      stage: updatedStage,
      events: [{ kind: "reassigned", at, actor: { kind: "system" }, facts }],
    });
    return next.holder;
  };
}

async function loadSeasonClusters({ registry }: Pick<Deps, "registry">, seasonId: string): Promise<readonly Cluster[]> {
  const season = await registry.findSeason(seasonId);
  return season ? registry.listClusters(season.year, season.allianceId) : [];
}

/** A bloc that has voted keeps its leading unit, even if that has ended or has no officer. */
async function isBlocLeaderGone({ clock, registry }: Pick<Deps, "clock" | "registry">, leader: Seat): Promise<boolean> {
  if (leader.role !== "officer") return false;
  const today = toLocalDate(clock.now());
  const [unit, officerIds] = await Promise.all([
    registry.findOrganisation(leader.organisationId),
    listHolderIds(registry, leader, today),
  ]);
  return !unit || !isInForce(unit, today) || officerIds.length === 0;
}

/** A silent bloc leader's vote stays with the reviewer to whom it has passed. */
const isWithReviewer = ({ holder, wait }: Nomination): boolean =>
  holder?.role === "reviewer" && wait?.extensions?.some(({ reason }) => reason === "passed-on") === true;
