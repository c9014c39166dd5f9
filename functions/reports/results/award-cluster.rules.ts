import type { LocalDate } from "#schemas/primitives.ts";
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
  const namesakes = alliances.filter((alliance) => alliance.province === province);
  const alliance = findAllianceOnDay(namesakes, firstDay);
  if (!alliance) return undefined;

  const sorted = clusters.toSorted((a, b) => a.id.localeCompare(b.id));
  const clusterOf = (id: string) =>
    sorted.find(({ mergedMembers = [] }) => mergedMembers.includes(id)) ??
    sorted.find(({ members }) => members.includes(id));

  // A successor inherits a place in the cluster of each predecessor. The predecessor with the same province name
  // takes precedence, and then the first one.
  const predecessors = [
    ...alliance.predecessors.filter((id) => namesakes.some((namesake) => namesake.id === id)),
    ...alliance.predecessors,
  ];
  const inherited = predecessors.flatMap((id) => clusterOf(id) ?? []);
  const ofSuccessors = listSuccessors(alliance, alliances).flatMap(({ id }) => clusterOf(id) ?? []);

  const listsAlliance = ({ members, mergedMembers = [] }: Cluster) =>
    [...members, ...mergedMembers].includes(alliance.id);
  return (inherited.find(listsAlliance) ?? clusterOf(alliance.id) ?? inherited[0] ?? ofSuccessors[0])?.name;
}

/** Returns the alliance in force on a day, or else the last one founded before it, or else the earliest. */
function findAllianceOnDay(alliances: readonly Organisation[], day: LocalDate): Organisation | undefined {
  const newestFirst = alliances.toSorted((a, b) => b.from.localeCompare(a.from) || a.id.localeCompare(b.id));
  return (
    newestFirst.find((candidate) => isInForce(candidate, day)) ??
    newestFirst.find(({ from }) => from <= day) ??
    newestFirst.at(-1)
  );
}

function listSuccessors(first: Organisation, alliances: readonly Organisation[]): Organisation[] {
  const line = new Set([first]);
  for (const { id } of line) {
    const successor = alliances.find(({ predecessors }) => predecessors.includes(id));
    if (successor) line.add(successor);
  }
  return [...line].slice(1);
}
