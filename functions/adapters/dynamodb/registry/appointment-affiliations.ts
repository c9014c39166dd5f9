import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { type Affiliation, Person, type PersonRole } from "#schemas/registry/registry.ts";
import { mayAffiliate, affiliationsOfAppointment } from "#schemas/rules/registry/affiliations.rules.ts";
import { holdsDecidingSeat, isIndependentStandIn } from "#schemas/rules/registry/independence.rules.ts";
import { isInForce } from "#schemas/values/dates.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import { SeatListRow } from "./registry-writes.ts";

/** Loads the affiliations that some terms give their holders, by the holder's id. */
export async function loadAppointmentAffiliations(
  table: WorkTable,
  roles: readonly PersonRole[],
  day: LocalDate,
): Promise<ReadonlyMap<string, readonly Affiliation[]>> {
  const candidates = roles.filter(mayAffiliate);
  if (candidates.length === 0) return new Map();
  const [terms, exemptions] = await Promise.all([
    loadRelatedTerms(table, candidates),
    Promise.all(candidates.map((term) => isExempt(table, term, day))),
  ]);
  const affiliating = candidates.filter((_, index) => exemptions[index] === false);
  return new Map(
    [...Map.groupBy(affiliating, ({ personId }) => personId)].map(([personId, own]) => [
      personId,
      own.flatMap((term) => affiliationsOfAppointment(term, terms)),
    ]),
  );
}

/** Loads all terms at the organisations of `roles` and at the national alliance. */
export async function loadRelatedTerms(table: WorkTable, roles: readonly PersonRole[]): Promise<PersonRole[]> {
  const ids = new Set([nationalAllianceId, ...roles.map(({ organisationId }) => organisationId)]);
  return (await table.getMany(SeatListRow, [...ids].map(keys.organisationSeats))).flat();
}

async function isExempt(table: WorkTable, term: PersonRole, day: LocalDate): Promise<boolean> {
  const terms = (await table.get(SeatListRow, keys.personSeats(term.personId))) ?? [];
  const heldTerms = terms.filter((one) => isInForce(one, day));
  if (holdsDecidingSeat(heldTerms)) return true;
  const namerId = term.givenBy?.[0];
  if (!term.isStandIn || namerId === undefined) return false;
  const [standIn, namer] = await Promise.all([
    table.get(Person, keys.person(term.personId)),
    table.get(Person, keys.person(namerId)),
  ]);
  return standIn !== undefined && namer !== undefined && isIndependentStandIn({ standIn, namer, heldTerms, day });
}
