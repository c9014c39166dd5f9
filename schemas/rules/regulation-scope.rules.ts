import type { Session } from "../session.ts";
import type { VoteRegulation } from "../vote-regulation.ts";

/** A voting body: the council, or one cluster. */
export type VotingBody = Pick<Session, "body" | "clusterId">;

/** A regulation for clusters that names none applies to all of them. */
export const appliesTo = (
  { bodies, clusters }: Pick<VoteRegulation, "bodies" | "clusters">,
  { body, clusterId }: VotingBody,
): boolean =>
  bodies.includes(body) &&
  (body === "council" || clusters === undefined || clusters.some(({ id }) => id === clusterId));
