import { nationalAllianceId } from "../catalogue/national-alliance.ts";
import { stageOf } from "../catalogue/stages.ts";
import type { Nomination } from "../nomination.ts";
import type { Cluster, Seat } from "../registry.ts";

/**
 * Who opens the session in which a nomination is voted on: the leader of the cluster that its alliance is
 * in that year. Until there is one the desk has it, which sets clusters up.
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

/** Whether a nomination waits for a session, or is being voted on. */
export const awaitsVote = ({
  state,
  route,
  current,
}: Pick<Nomination, "current" | "route" | "state">): boolean => {
  const stage = route[current]?.name;
  return state === "in-stage" && stage !== undefined && stageOf(stage).kind === "vote";
};

/** Whether a nomination waits until its alliance is put into a cluster. */
export const lacksCluster = ({
  state,
  route,
  current,
  holder,
}: Pick<Nomination, "current" | "holder" | "route" | "state">): boolean =>
  state === "in-stage" && route[current]?.name === "cluster-vote" && holder?.role === "desk";
