import type { StageName } from "../../../schemas/catalogue/stages.ts";
import type { Cluster } from "../../../schemas/registry/registry.ts";
import type { SessionSummary } from "../../../schemas/votes/session.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { findDeskSeat, findViewerSeat } from "../../platform/pure/permissions.ts";

/** The body that votes in a session: the council, or a cluster. */
export type SessionBody =
  | { readonly kind: "council" }
  | { readonly kind: "cluster"; readonly cluster: Cluster };

/** Returns the stage in which nominations wait for a body's vote. */
export const voteStageForBody = ({ kind }: Pick<SessionBody, "kind">): StageName =>
  kind === "council" ? "council-vote" : "cluster-vote";

/**
 * Returns the bodies for which the viewer may open a session: the council for the desk, and a
 * cluster for its leader.
 */
export const listOpenableBodies = (viewer: Viewer, clusters: readonly Cluster[]): SessionBody[] => [
  ...(findDeskSeat(viewer) ? [{ kind: "council" } as const] : []),
  ...clusters
    .filter(({ leader }) => findViewerSeat(viewer, ["cluster-voter"], leader))
    .map((cluster) => ({ kind: "cluster", cluster }) as const),
];

/**
 * Whether the viewer may see a session: the desk, the chairman, its opener and the members of its
 * body may.
 */
export const maySeeSession = (
  viewer: Viewer,
  session: Pick<SessionSummary, "body" | "clusterId" | "openedBy">,
  clusters: readonly Cluster[],
): boolean => {
  if (findDeskSeat(viewer) ?? findViewerSeat(viewer, ["chairman"])) return true;
  if (session.openedBy === viewer.person.id) return true;
  if (session.body === "council") {
    return findViewerSeat(viewer, ["council-member", "council-chair"]) !== undefined;
  }
  const members = clusters.find(({ id }) => id === session.clusterId)?.members ?? [];
  return members.some((member) => findViewerSeat(viewer, ["cluster-voter"], member));
};

/**
 * Whether the viewer may extend, close or cancel a session or send reminders: the desk and the
 * cluster's leader may.
 */
export const mayManageSession = (
  viewer: Viewer,
  session: Pick<SessionSummary, "clusterId">,
  clusters: readonly Cluster[],
): boolean => {
  if (findDeskSeat(viewer)) return true;
  const leader = clusters.find(({ id }) => id === session.clusterId)?.leader;
  return leader !== undefined && findViewerSeat(viewer, ["cluster-voter"], leader) !== undefined;
};

/**
 * A reader's role for an absent member's written opinion: the first reader `enters` it, and the
 * second `compares` it with the scan.
 */
export type OpinionReaderRole = "enters" | "compares";

/**
 * Returns the viewer's role for a session's written opinions, if any. In a cluster, the leader
 * enters and the desk checks, because the members compete for its flags and could collude. In the
 * council, the desk enters and a member who is not on the desk checks.
 */
export const getOpinionReaderRole = (
  viewer: Viewer,
  { body, clusterId }: Pick<SessionSummary, "body" | "clusterId">,
  clusters: readonly Cluster[],
): OpinionReaderRole | undefined => {
  const isDesk = findDeskSeat(viewer) !== undefined;
  if (body === "council") {
    if (isDesk) return "enters";
    return findViewerSeat(viewer, ["council-member", "council-chair"]) ? "compares" : undefined;
  }
  const cluster = clusters.find(({ id }) => id === clusterId);
  if (!cluster) return undefined;
  if (findViewerSeat(viewer, ["cluster-voter"], cluster.leader)) return "enters";
  const isClusterMember = viewer.seats.some((seat) =>
    cluster.members.includes(seat.organisationId),
  );
  return isDesk && !isClusterMember ? "compares" : undefined;
};
