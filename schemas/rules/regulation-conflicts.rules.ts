import type { VoteRegulation } from "../vote-regulation.ts";
import { canonical } from "../values/audit-chain.ts";
import { appliesTo } from "./regulation-scope.rules.ts";

/** Why a regulation cannot count beside others: its number exists, or one of the same day says something else. */
export const standsAgainst = (
  regulation: VoteRegulation,
  others: readonly VoteRegulation[],
): { readonly problem: "taken" | "contradicts"; readonly other: VoteRegulation } | undefined => {
  const same = others.find(({ id }) => id === regulation.id);
  if (same) return { problem: "taken", other: same };
  const other = others.find((one) => contradicts(regulation, one));
  return other && { problem: "contradicts", other };
};

const contradicts = (one: VoteRegulation, other: VoteRegulation): boolean => {
  const theirs = settingsOf(other);
  return (
    one.from === other.from &&
    shareABody(one, other) &&
    one.awards.some((award) => other.awards.includes(award)) &&
    settingsOf(one).some(
      (ours, at) =>
        ours !== undefined && theirs[at] !== undefined && canonical(ours) !== canonical(theirs[at]),
    )
  );
};

const settingsOf = ({ changes }: VoteRegulation): unknown[] => [
  changes.passingShare ?? changes.passing,
  changes.quorum,
  changes.basis,
  changes.absent,
  changes.rounds,
  changes.ties,
  changes.placesByKind,
];

const shareABody = (one: VoteRegulation, other: VoteRegulation): boolean =>
  one.bodies.some((body) =>
    body === "cluster" && one.clusters
      ? one.clusters.some(({ id }) => appliesTo(other, { body, clusterId: id }))
      : other.bodies.includes(body),
  );
