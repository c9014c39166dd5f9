import type { Deps } from "#functions/ports/deps.ts";
import { findSecondPersons } from "#functions/who-may-act/second-persons.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { withAffiliations } from "#schemas/rules/registry/affiliations.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/** Whether nobody could confirm a reviewer's work once `author` has changed the reviewer's address. */
export async function wouldLoseSecondPerson(
  deps: Pick<Deps, "clock" | "registry">,
  author: Person,
  person: Person,
  seats: readonly PersonRole[],
): Promise<boolean> {
  if (author.id === person.id) return false;
  const corrected = withAffiliations(person, [{ personId: author.id, until: toLocalDate(deps.clock.now()) }]);
  const found = await Promise.all(
    seats.filter(({ role }) => role === "reviewer").map((seat) => findSecondPersons(deps, seat, [corrected])),
  );
  return found.includes(undefined);
}
