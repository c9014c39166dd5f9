import type { Deps } from "#functions/ports/deps.ts";
import { hasOpenedSession } from "#functions/work/has-opened-session.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { assertUnchanged } from "../assert-unchanged.ts";
import { hasSameMembers } from "../blocs/bloc.rules.ts";

type ClusterEdit = {
  readonly cluster: Cluster;
  /** The stored clusters that it was validated against. The write throws `StaleWrite` if they changed. */
  readonly yearClusters: readonly Cluster[];
  readonly actor: Actor;
};

/** Saves and logs a cluster, unless that changes the members of one that has voted. Idempotent. */
export async function saveCluster(
  deps: Pick<Deps, "registry" | "sessions">,
  { cluster, yearClusters, actor }: ClusterEdit,
): Promise<"saved" | "voted"> {
  const { registry } = deps;
  const before = yearClusters.find((other) => other.id === cluster.id);
  if (before?.name === cluster.name && hasSameMembers(before, cluster)) return "saved";
  if (before && !hasSameMembers(before, cluster) && (await hasOpenedSession(deps, before))) return "voted";
  // The other clusters count too, because an alliance is in only one.
  const precondition = assertUnchanged(yearClusters, () => registry.listClusters(cluster.year));
  const next = {
    ...cluster,
    ...(before?.mergedMembers && { mergedMembers: before.mergedMembers }),
  };
  await registry.saveEdit(
    { clusters: [next] },
    { kind: before ? "corrected" : "added", actor, facts: toLogFacts(cluster), precondition },
  );
  return "saved";
}

const toLogFacts = ({ name, year, members, leader, deputy }: Cluster) => ({
  name: `${name}, ${year}`,
  members: members.join(" "),
  leader,
  ...(deputy !== undefined && { deputy }),
});
