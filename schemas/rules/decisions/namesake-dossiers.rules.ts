import type { Nomination } from "../../nominations/nomination.ts";
import { isSameName } from "../../values/normalise-text.ts";
import { holdsAward, listClaimants } from "../award-claims.rules.ts";
import { isSamePosition } from "../registry/namesakes.rules.ts";

/** Whether two dossiers of a unit name different people of one name, as submitted or as corrected. */
export function areNamesakes(one: Nomination, other: Nomination): boolean {
  const arePeople = [one, other].every(({ nominee }) => nominee.kind === "individual");
  const shareName = listClaimants(one).some((a) => listClaimants(other).some((b) => isSameName(a.name, b.name)));
  if (one.id === other.id || !arePeople || !shareName) return false;

  const areMarkedApart = !isSamePosition(one.nominee.namesake, other.nominee.namesake);
  const areToldApart = one.distinctFrom?.includes(other.id) === true || other.distinctFrom?.includes(one.id) === true;
  // Old dossiers have no marks, but nobody is nominated twice for one award in a season.
  const areRivals =
    one.seasonId === other.seasonId && one.award === other.award && holdsAward(one) && holdsAward(other);
  return areMarkedApart || areToldApart || (areRivals && !isSamePosition(one.nominee.position, other.nominee.position));
}
