import type { AwardCode } from "../../catalogue/awards.ts";
import { nationalAllianceId } from "../../catalogue/national-alliance.ts";
import { getStageRule } from "../../catalogue/stages.ts";
import type { Nomination } from "../../nominations/nomination.ts";
import type { Cluster, Seat, Season } from "../../registry/registry.ts";

type Placed = Pick<Nomination, "allianceId"> & Partial<Pick<Nomination, "nominee" | "ownerId">>;

/** Returns who competes for a nomination: its unit in a bloc, and its alliance in a cluster. */
export function competitorIn(cluster: Pick<Cluster, "allianceId">, nomination: Placed): string {
  const { allianceId, ownerId = allianceId, nominee } = nomination;
  if (cluster.allianceId === undefined || ownerId === allianceId) return allianceId;

  // A dossier that passed to a unit's successor stays in the bloc in which the unit competed and was scored.
  return nominee?.organisationId ?? ownerId;
}

export const competesIn = (cluster: Cluster, nomination: Placed): boolean =>
  cluster.members.includes(competitorIn(cluster, nomination));

/** Returns the seat that votes for a member. Units hold no voting seat, so their officers vote. */
export const memberSeat = ({ allianceId }: Pick<Cluster, "allianceId">, organisationId: string): Seat => ({
  role: allianceId === undefined ? "cluster-voter" : "officer",
  organisationId,
});

/** Returns the seat that oversees a body: the province's reviewer for a bloc, otherwise the desk. */
export const overseerSeat = ({ allianceId }: Pick<Cluster, "allianceId">): Seat =>
  allianceId === undefined
    ? { role: "desk", organisationId: nationalAllianceId }
    : { role: "reviewer", organisationId: allianceId };

/** Returns the seat that is asked to open a cluster's vote. An alliance leads through its reviewer. */
export const leaderSeat = (cluster: Cluster): Seat =>
  cluster.leader === cluster.allianceId ? overseerSeat(cluster) : memberSeat(cluster, cluster.leader);

/**
 * Returns the seat that opens a nomination's cluster vote. If it competes in none of its season's clusters, that is the
 * seat that sets them up.
 */
export function clusterSeat(
  clusters: readonly Cluster[],
  nomination: Placed,
  season: Pick<Season, "allianceId"> = {},
): { readonly holder: Seat; readonly clusterId?: string } {
  const cluster = clusters.find((one) => competesIn(one, nomination));
  return cluster ? { holder: leaderSeat(cluster), clusterId: cluster.id } : { holder: overseerSeat(season) };
}

/** Returns whether a nomination is at a voting stage, either waiting for a session or being voted on. */
export function awaitsVote({ state, route, current }: Pick<Nomination, "current" | "route" | "state">): boolean {
  const stage = route[current]?.name;
  return state === "in-stage" && stage !== undefined && getStageRule(stage).kind === "vote";
}

/** Returns whether a nomination is blocked at the cluster vote because its alliance is in no cluster. */
export const lacksCluster = ({
  state,
  route,
  current,
  holder,
  blocMeeting,
}: Pick<Nomination, "blocMeeting" | "current" | "holder" | "route" | "state">): boolean =>
  !blocMeeting && state === "in-stage" && route[current]?.name === "cluster-vote" && holder?.role === "desk";

/** Returns the award to ask the grantor for. A bloc proposes its lower ranks for a lesser one. */
export const proposedAward = ({ award, blocResult }: Pick<Nomination, "award" | "blocResult">): AwardCode =>
  blocResult?.award ?? award;

/** A province's blocs vote on its flag in a season of any kind. The national clusters vote only in an annual one. */
export const hasGroupVotes = ({ kind, allianceId }: Pick<Season, "allianceId" | "kind">): boolean =>
  kind === "annual" || allianceId !== undefined;

/** A year's annual seasons share a group's places. Any other season has places of its own. */
export const sharesYearPlaces = ({ kind }: Pick<Season, "kind">): boolean => kind === "annual";
