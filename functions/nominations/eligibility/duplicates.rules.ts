import type { AwardCode } from "../../../schemas/catalogue/awards.ts";
import type { Nomination, NominationSummary, Nominee } from "../../../schemas/nominations/nomination.ts";
import type { Organisation } from "../../../schemas/registry/registry.ts";
import { proposedAward } from "../../../schemas/rules/registry/cluster.rules.ts";
import { isSameName, normalisePersonName, normaliseUnitForMatch } from "../../../schemas/values/normalise-text.ts";

/** Equal for two entries of one nominee. With its `unit`, a renamed unit stays one nominee. */
export function nomineeKey(
  { kind, organisationId, name, namesake = "" }: Nominee,
  unit?: Pick<Organisation, "calledBefore" | "name">,
): string {
  if (kind === "individual")
    return JSON.stringify([organisationId, normalisePersonName(name), normaliseUnitForMatch(namesake)]);
  const unitNames = unit ? [unit.name, ...(unit.calledBefore ?? [])].map(normaliseUnitForMatch) : [];
  const team = normaliseUnitForMatch(name);
  return JSON.stringify([organisationId, unitNames.includes(team) ? "" : team]);
}

/** Whether a nomination has won an award or still may. A flag's runner-up also holds its lower one. */
export function holdsAward(nomination: Nomination, award: AwardCode): boolean {
  const { state, ending, grantorAnswer } = nomination;
  const isDeclined = grantorAnswer !== undefined && grantorAnswer.award === undefined;
  const isAlive = state !== "closed" || ending === "decided" || (ending === "proposed" && !isDeclined);
  return isAlive && [nomination.award, proposedAward(nomination), grantorAnswer?.award].includes(award);
}

/** Finds a dossier with the same award, unit and nominee name that counts as another person's. */
export const findNamesakeDossier = (
  { award, nominee }: Proposed,
  listed: readonly NominationSummary[],
): NominationSummary | undefined =>
  listed.find(
    (other) =>
      other.award === award &&
      other.nominee.namesake !== nominee.namesake &&
      other.nominee.organisationId === nominee.organisationId &&
      isSameName(other.nominee.name, nominee.name),
  );

export type Proposed = Pick<Nomination, "award" | "nominee">;

export const proposalKey = ({ award, nominee }: Proposed): string => `${award} ${nomineeKey(nominee)}`;

/** Returns the entries whose nominee an earlier entry proposes for the same award. */
export const listRepeatedProposals = <Entry extends Proposed>(entries: readonly Entry[]): Entry[] =>
  [...Map.groupBy(entries, proposalKey).values()].flatMap((alike) => alike.slice(1));

/**
 * Returns the repeats that stop a vote or a signature, within `entries` or of an `earlier` one. Old
 * dossiers do not mark namesakes, so people with different positions count as different people.
 */
export function listCertainRepeats<Entry extends Proposed>(
  entries: readonly Entry[],
  earlier: readonly Proposed[] = [],
): Entry[] {
  const keyOf = (one: Proposed) => `${proposalKey(one)} ${normaliseUnitForMatch(one.nominee.position ?? "")}`;
  const taken = new Set(earlier.map(keyOf));
  return [...Map.groupBy(entries, keyOf)].flatMap(([key, alike]) => alike.slice(taken.has(key) ? 0 : 1));
}
