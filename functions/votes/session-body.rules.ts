import type { StageName } from "../../schemas/catalogue/stages.ts";
import type { Cluster } from "../../schemas/registry.ts";
import type { SessionHead } from "../../schemas/session.ts";
import type { Viewer } from "../platform/pure/page-context.ts";
import { deskSeat, seatOf } from "../platform/pure/permissions.ts";

/** A body that votes in one season. */
export type SessionBody =
  | { readonly kind: "council" }
  | { readonly kind: "cluster"; readonly cluster: Cluster };

/** The stage whose nominations wait for a body. */
export const stageOfBody = ({ kind }: Pick<SessionBody, "kind">): StageName =>
  kind === "council" ? "council-vote" : "cluster-vote";

/** The bodies for which somebody may open a session: the desk the council, a leader its cluster. */
export const bodiesOf = (viewer: Viewer, clusters: readonly Cluster[]): SessionBody[] => [
  ...(deskSeat(viewer) ? [{ kind: "council" } as const] : []),
  ...clusters
    .filter(({ leader }) => seatOf(viewer, ["cluster-voter"], leader))
    .map((cluster) => ({ kind: "cluster", cluster }) as const),
];

/** Whether somebody may see a session: the desk, the chairman, and members of the body. */
export const maySeeSession = (
  viewer: Viewer,
  session: Pick<SessionHead, "body" | "clusterId" | "openedBy">,
  clusters: readonly Cluster[],
): boolean => {
  if (deskSeat(viewer) ?? seatOf(viewer, ["chairman"])) return true;
  if (session.openedBy === viewer.person.id) return true;
  if (session.body === "council") {
    return seatOf(viewer, ["council-member", "council-chair"]) !== undefined;
  }
  const members = clusters.find(({ id }) => id === session.clusterId)?.members ?? [];
  return members.some((member) => seatOf(viewer, ["cluster-voter"], member));
};

/** Whether somebody may prolong, remind, close or cancel: the desk, and the leader of the cluster. */
export const mayRunSession = (
  viewer: Viewer,
  session: Pick<SessionHead, "clusterId">,
  clusters: readonly Cluster[],
): boolean => {
  if (deskSeat(viewer)) return true;
  const leader = clusters.find(({ id }) => id === session.clusterId)?.leader;
  return leader !== undefined && seatOf(viewer, ["cluster-voter"], leader) !== undefined;
};

/** The first reader of an absent member's paper, or the second. */
export type OpinionReader = "enters" | "compares";

/**
 * What somebody does with the opinions of absent members. The leader of a cluster types them in, and
 * the desk compares: members of the cluster compete for its flags, and a few of them could agree on what
 * others are said to have written. For the council the desk types, and a member who is not of the desk
 * compares.
 */
export const opinionReader = (
  viewer: Viewer,
  { body, clusterId }: Pick<SessionHead, "body" | "clusterId">,
  clusters: readonly Cluster[],
): OpinionReader | undefined => {
  const desk = deskSeat(viewer) !== undefined;
  if (body === "council") {
    if (desk) return "enters";
    return seatOf(viewer, ["council-member", "council-chair"]) ? "compares" : undefined;
  }
  const cluster = clusters.find(({ id }) => id === clusterId);
  if (!cluster) return undefined;
  if (seatOf(viewer, ["cluster-voter"], cluster.leader)) return "enters";
  const ofCluster = viewer.seats.some((seat) => cluster.members.includes(seat.organisationId));
  return desk && !ofCluster ? "compares" : undefined;
};
