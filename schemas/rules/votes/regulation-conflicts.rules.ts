import { canonicalJson } from "../../values/audit-chain.ts";
import type { VoteRegulation } from "../../votes/vote-regulation.ts";
import { regulationAppliesTo } from "./regulation-scope.rules.ts";

/**
 * Finds a regulation that conflicts with the given one: `taken` if it has the same number, `contradicts` if it sets a
 * different rule from the same day.
 */
export function findRegulationConflict(
  regulation: VoteRegulation,
  others: readonly VoteRegulation[],
): { readonly problem: "taken" | "contradicts"; readonly other: VoteRegulation } | undefined {
  const same = others.find(({ id }) => id === regulation.id);
  if (same) return { problem: "taken", other: same };
  const other = others.find((candidate) => contradicts(regulation, candidate));
  return other && { problem: "contradicts", other };
}

function contradicts(regulation: VoteRegulation, other: VoteRegulation): boolean {
  const theirs = settingsOf(other);
  return (
    regulation.from === other.from &&
    coverSameBody(regulation, other) &&
    regulation.awards.some((award) => other.awards.includes(award)) &&
    settingsOf(regulation).some(
      (ours, index) =>
        ours !== undefined && theirs[index] !== undefined && canonicalJson(ours) !== canonicalJson(theirs[index]),
    )
  );
}

const settingsOf = ({ changes }: VoteRegulation): unknown[] => [
  changes.passingShare ?? changes.passing,
  changes.quorum,
  changes.basis,
  changes.absent,
  changes.rounds,
  changes.ties,
  changes.placesByKind,
];

const coverSameBody = (regulation: VoteRegulation, other: VoteRegulation): boolean =>
  regulation.bodies.some((body) =>
    body === "cluster" && regulation.clusters
      ? regulation.clusters.some(({ id }) => regulationAppliesTo(other, { body, clusterId: id }))
      : other.bodies.includes(body),
  );
