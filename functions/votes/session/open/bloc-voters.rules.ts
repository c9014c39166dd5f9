import type { PersonRole } from "#schemas/registry/registry.ts";

const bySeniority = (a: PersonRole, b: PersonRole): number =>
  Number(a.isStandIn === true) - Number(b.isStandIn === true) ||
  a.from.localeCompare(b.from) ||
  a.personId.localeCompare(b.personId);

/**
 * Selects each unit's longest-serving officer. Nobody votes for two units, so a shared officer votes for the one with
 * fewer alternatives, and the other unit takes its next officer.
 */
export function selectBlocVoters(unitIds: readonly string[], officers: readonly PersonRole[]): PersonRole[] {
  const byUnit = Map.groupBy(officers.toSorted(bySeniority), (seat) => seat.organisationId);
  const countOfficers = (id: string) => byUnit.get(id)?.length ?? 0;
  const voters: PersonRole[] = [];
  for (const id of unitIds.toSorted((a, b) => countOfficers(a) - countOfficers(b))) {
    const seat = byUnit.get(id)?.find(({ personId }) => !voters.some((voter) => voter.personId === personId));
    if (seat) voters.push(seat);
  }
  return unitIds.flatMap((id) => voters.find(({ organisationId }) => organisationId === id) ?? []);
}
