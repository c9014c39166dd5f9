import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { loadScoreLock } from "#functions/nominations/scores/correction/load-correction.ts";
import type { NominationWorkflowState } from "#functions/nominations/stages/reconcile-nomination.ts";
import { isCoveredBySession } from "#functions/nominations/stages/waiting.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { listHolderIds } from "#functions/who-may-act/list-holder-ids.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Cluster, Seat } from "#schemas/registry/registry.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { clusterVoteDue } from "#schemas/rules/intake.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { clusterSeat, overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { getAllowedDays } from "#schemas/values/allowed-days.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { seatKey } from "#schemas/work/obligation.ts";

type ReassignDeps = Pick<Deps, "clock" | "nominations" | "registry" | "sessions">;

/** The seat that opens a nomination's cluster vote, and its cluster if it has one. */
type Placement = ReturnType<typeof clusterSeat>;

/**
 * Creates a function that reassigns a nomination awaiting a cluster vote to the cluster's current leader. This is
 * needed when a nomination predates its year's clusters or the leader changes. One for which its bloc has no place left
 * goes to the reviewer. Those in a running vote are skipped. The function returns the new holder, or undefined if
 * nothing changed.
 */
export function createClusterReassigner(deps: ReassignDeps, unfinished: readonly SessionSummary[]) {
  const clustersBySeason = new Map<string, Promise<readonly Cluster[]>>();
  const cachedClusters = (seasonId: string) => {
    const clusters = clustersBySeason.get(seasonId) ?? loadSeasonClusters(deps, seasonId);
    clustersBySeason.set(seasonId, clusters);
    return clusters;
  };

  return async ({ nomination, stage }: NominationWorkflowState): Promise<Seat | undefined> => {
    if (stage?.stage !== "cluster-vote" || stage.kind !== "vote" || stage.answer) return undefined;
    if (isFrozen(nomination) || isCoveredBySession(unfinished, nomination, stage.stage)) return undefined;

    const next = await findPlacement(deps, nomination, await cachedClusters(nomination.seasonId));
    const isInPlace = seatKey(next.holder) === seatKey(stage.holder) || isWithReviewer(nomination);
    if (nomination.blocMeeting || (isInPlace && !changesBloc(nomination, next))) return undefined;

    await saveReassignment(deps, nomination, stage, next);
    return next.holder;
  };
}

async function findPlacement(
  deps: ReassignDeps,
  nomination: Nomination,
  clusters: readonly Cluster[],
): Promise<Placement> {
  const owner = isProvincial(nomination) ? nomination : {};
  const withLeader = clusterSeat(clusters, nomination, owner);
  const needsOverseer = lacksPlace(nomination) || (await isBlocLeaderGone(deps, withLeader.holder));
  return needsOverseer ? { ...withLeader, holder: overseerSeat(owner) } : withLeader;
}

async function saveReassignment(
  deps: ReassignDeps,
  nomination: Nomination,
  stage: StageRecord,
  next: Placement,
): Promise<void> {
  const at = deps.clock.now();
  const canBeVotedOn = next.clusterId !== undefined && !lacksPlace(nomination);
  const season = canBeVotedOn ? await deps.registry.findSeason(nomination.seasonId) : undefined;
  const { since } = nomination;
  const due = season
    ? clusterVoteDue(season, since, at)
    : dueAfterWorkingDays(at, getAllowedDays("cluster-vote", since));

  const { clusterId: _clusterId, ...extended } = extendDeadline(nomination, { to: due, at, reason: "reassigned" });
  const stillLacksPlace = lacksPlace(nomination) && !changesBloc(nomination, next);
  const wait = { ...extended.wait, ...(stillLacksPlace && ({ voteObstacle: "places" } as const)) };
  const facts = {
    stage: stage.stage,
    from: stage.holder.organisationId,
    due,
    organisation: next.holder.organisationId,
  };

  const after = { ...extended, ...next, wait, updatedAt: at };
  // A waiting correction pauses the new bloc too.
  const beforeVote = after.proposedScore && (await loadScoreLock(deps, after)).beforeVote;

  await saveEdit(deps, {
    before: nomination,
    after,
    beforeVote,
    stage: { ...stage, holder: next.holder },
    events: [{ kind: "reassigned", at, actor: { kind: "system" }, facts }],
  });
}

function lacksPlace(nomination: Nomination): boolean {
  return isProvincial(nomination) && nomination.wait?.voteObstacle === "places";
}

function changesBloc(nomination: Nomination, next: Placement): boolean {
  return isProvincial(nomination) && next.clusterId !== nomination.clusterId;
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
