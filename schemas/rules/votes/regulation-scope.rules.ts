import type { Session } from "../../votes/session.ts";
import type { VoteRegulation } from "../../votes/vote-regulation.ts";

/** A voting body: the council, or one cluster. */
export type VotingBody = Pick<Session, "allianceId" | "body" | "clusterId">;

/**
 * Whether a voting regulation applies to a body. A cluster regulation that names no clusters applies to all of them,
 * but never to a province's blocs.
 */
export const regulationAppliesTo = (
  { bodies, clusters }: Pick<VoteRegulation, "bodies" | "clusters">,
  { allianceId, body, clusterId }: VotingBody,
): boolean =>
  allianceId === undefined &&
  bodies.includes(body) &&
  (body === "council" || clusters === undefined || clusters.some(({ id }) => id === clusterId));
