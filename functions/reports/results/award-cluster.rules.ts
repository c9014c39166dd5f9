import type { Cluster, Organisation } from "#schemas/registry/registry.ts";
import type { GrantSum } from "#schemas/report-sums.ts";
import { isInForce } from "#schemas/values/dates.ts";

/**
 * Returns the name of the cluster that a total of awards counts under: the cluster of the province's alliance in the
 * half-year of the awards. It depends on neither the report's period nor later mergers.
 */
export function findAwardCluster(
  { half, province }: Pick<GrantSum, "half" | "province">,
  alliances: readonly Organisation[],
  clusters: readonly Cluster[],
): string | undefined {
  const firstDay = `${half.slice(0, 4)}-${half.endsWith("H1") ? "01" : "07"}-01`;
  const namesakes = alliances
    .filter((alliance) => alliance.province === province)
    .toSorted((a, b) => b.from.localeCompare(a.from) || a.id.localeCompare(b.id));
  const alliance =
    namesakes.find((candidate) => isInForce(candidate, firstDay)) ??
    namesakes.find(({ from }) => from <= firstDay) ??
    namesakes.at(-1);
  if (!alliance) return undefined;
  const sorted = clusters.toSorted((a, b) => a.id.localeCompare(b.id));
  const clusterOf = (id: string) =>
    sorted.find(({ mergedMembers = [] }) => mergedMembers.includes(id)) ??
    sorted.find(({ members }) => members.includes(id));
  // A successor inherits a place in the cluster of each predecessor. The one of its own name, or else the first,
  // decides.
  const predecessors = [
    ...alliance.predecessors.filter((id) => namesakes.some((namesake) => namesake.id === id)),
    ...alliance.predecessors,
  ];
  const inherited = predecessors.flatMap((id) => clusterOf(id) ?? []);
  const own = clusterOf(alliance.id);
  const isMember = ({ members, mergedMembers = [] }: Cluster) => [...members, ...mergedMembers].includes(alliance.id);
  const successors = listSuccessors(alliance, alliances).flatMap(({ id }) => clusterOf(id) ?? []);
  return (inherited.find(isMember) ?? own ?? inherited[0] ?? successors[0])?.name;
}

function listSuccessors(first: Organisation, alliances: readonly Organisation[]): Organisation[] {
  const line = new Set([first]);
  for (const { id } of line) {
    const successor = alliances.find(({ predecessors }) => predecessors.includes(id));
    if (successor) line.add(successor);
  }
  return [...line].slice(1);
}
