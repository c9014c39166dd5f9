import type { AwardCode } from "../../catalogue/awards.ts";
import { nationalAllianceId } from "../../catalogue/national-alliance.ts";
import { getStageRule } from "../../catalogue/stages.ts";
import type { Nomination } from "../../nominations/nomination.ts";
import type { Cluster, Seat } from "../../registry/registry.ts";

/**
 * Returns the seat that opens a nomination's cluster vote: the leader of the cluster that contains
 * its alliance. If no cluster does, the seat is the desk, which sets up clusters.
 */
export const clusterSeat = (
  clusters: readonly Cluster[],
  { allianceId }: Pick<Nomination, "allianceId">,
): { readonly holder: Seat; readonly clusterId?: string } => {
  const cluster = clusters.find(({ members }) => members.includes(allianceId));
  return cluster
    ? {
        holder: { role: "cluster-voter", organisationId: cluster.leader },
        clusterId: cluster.id,
      }
    : { holder: { role: "desk", organisationId: nationalAllianceId } };
};

/**
 * Returns whether a nomination is at a voting stage, either waiting for a session or being voted
 * on.
 */
export const awaitsVote = ({
  state,
  route,
  current,
}: Pick<Nomination, "current" | "route" | "state">): boolean => {
  const stage = route[current]?.name;
  return state === "in-stage" && stage !== undefined && getStageRule(stage).kind === "vote";
};

/**
 * Returns whether a nomination is blocked at the cluster vote because its alliance is in no
 * cluster.
 */
export const lacksCluster = ({
  state,
  route,
  current,
  holder,
}: Pick<Nomination, "current" | "holder" | "route" | "state">): boolean =>
  state === "in-stage" && route[current]?.name === "cluster-vote" && holder?.role === "desk";

/** Returns the award to ask the grantor for. A bloc proposes its lower ranks for a lesser one. */
export const proposedAward = ({
  award,
  blocResult,
}: Pick<Nomination, "award" | "blocResult">): AwardCode => blocResult?.award ?? award;
