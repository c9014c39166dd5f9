import { type Affiliation, Person } from "#schemas/registry/registry.ts";
import { affiliationsOfAppointment, withAffiliations } from "#schemas/rules/registry/affiliations.rules.ts";
import { holdsDecidingSeat, isIndependentStandIn } from "#schemas/rules/registry/independence.rules.ts";
import { keys } from "../keys.ts";
import { loadRelatedTerms } from "../registry/appointment-affiliations.ts";
import { SeatListRow } from "../registry/registry-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { type Appointment, loadAccountHistories } from "./account-history.ts";
import type { MigrationContext } from "./to-format-2.ts";

/** Recomputes each person's affiliations from their terms and the registry log. */
export async function affiliateAccounts({
  table,
  scanner,
}: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  const recompute = await createReplay(table);
  for await (const people of scanner.pages(Person, { PK: "PERSON#", SK: "PERSON" })) {
    const results = await Promise.all(people.map(recompute));
    for (const [index, { id, ties = [] }] of results.entries()) {
      if (serialise(ties) !== serialise(people[index]?.ties))
        await table.write([{ at: keys.person(id), set: { ties }, when: "present" }]);
    }
  }
}

const serialise = (affiliations: readonly Affiliation[] = []): string =>
  affiliations.map(({ personId, until = "" }) => `${personId} ${until}`).join();

async function createReplay(table: WorkTable): Promise<(person: Person) => Promise<Person>> {
  const historyOf = await loadAccountHistories(table);
  const loadHistory = async (id: string) => historyOf(id, (await table.get(SeatListRow, keys.personSeats(id))) ?? []);
  // People who stand in for each other every year would otherwise take exponential time.
  const replayed = new Map<string, Affiliation[]>();

  async function loadAccountBefore(id: string, position: number) {
    const { appointments, corrections } = await loadHistory(id);
    const isEarlier = (act: { readonly position: number }) => act.position < position;
    const ties = corrections.filter(isEarlier).flatMap(({ affiliations }) => affiliations);
    for (const appointment of appointments.filter(isEarlier)) {
      const key = JSON.stringify([appointment.position, appointment.term]);
      const added = replayed.get(key) ?? (await replay(appointment));
      replayed.set(key, added);
      ties.push(...added);
    }
    return { id, ties };
  }

  async function replay({ term, day, position, heldTerms }: Appointment): Promise<Affiliation[]> {
    // The held terms include those of this very appointment.
    if (holdsDecidingSeat(heldTerms.filter(({ from }) => from < day))) return [];
    const namerId = term.givenBy?.[0];
    if (term.isStandIn && namerId !== undefined) {
      const standIn = await loadAccountBefore(term.personId, position);
      const namer = await loadAccountBefore(namerId, position);
      if (isIndependentStandIn({ standIn, namer, heldTerms, day })) return [];
    }
    return affiliationsOfAppointment(term, await loadRelatedTerms(table, [term]));
  }

  return async (person) => {
    const { appointments } = await loadHistory(person.id);
    const { ties } = await loadAccountBefore(person.id, Infinity);
    // Only the rule for stand-ins has become narrower, so no other stored affiliation may go.
    const exemptIds = new Set<string>();
    for (const appointment of appointments.filter(({ term }) => term.isStandIn)) {
      if ((await replay(appointment)).length === 0) for (const id of appointment.term.givenBy ?? []) exemptIds.add(id);
    }
    const kept = (person.ties ?? []).filter(({ personId }) => !exemptIds.has(personId));
    return withAffiliations({ ...person, ties: kept }, ties);
  };
}
