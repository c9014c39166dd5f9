import { Person, PersonRole, type Tie } from "../../../../schemas/registry/registry.ts";
import { SeatEvent, SeatProposal } from "../../../../schemas/registry/seat-change.ts";
import { tiesOfCorrection, withTies } from "../../../../schemas/rules/registry/ties.rules.ts";
import { toLocalDate } from "../../../../schemas/values/dates.ts";
import { keys } from "../keys.ts";
import { loadAppointmentTies } from "../registry/appointment-ties.ts";
import type { WorkTable } from "../work-table.ts";
import type { MigrationContext } from "./to-format-2.ts";

/** Gives each person the ties of their earlier appointments and changes of address. */
export async function tieAccounts({
  table,
  scanner,
}: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const terms of scanner.pages(PersonRole, { PK: "SEAT#", SK: "" })) {
    for (const [personId, ties] of await loadAppointmentTies(table, terms))
      await addTies(table, personId, ties);
  }
  for await (const events of scanner.pages(SeatEvent, { PK: "SEAT-LOG", SK: "EVENT#" })) {
    for (const event of events) await tieCorrected(table, event);
  }
}

async function tieCorrected(table: WorkTable, { kind, facts, actor, at }: SeatEvent) {
  const { person: personId, fromName = "", fromEmail = "", toName = "", email = "" } = facts;
  if (kind !== "corrected" || personId === undefined || actor.kind !== "person") return;
  const proposal =
    facts["proposal"] === undefined
      ? undefined
      : await table.get(SeatProposal, keys.seatProposal(facts["proposal"]));
  const ties = tiesOfCorrection({
    personId,
    was: { name: fromName, email: fromEmail },
    now: { name: toName, email },
    by: proposal?.by.personId ?? actor.personId,
    approvedBy: proposal && actor.personId,
    day: toLocalDate(at),
  });
  await addTies(table, personId, ties);
}

async function addTies(table: WorkTable, personId: string, added: readonly Tie[]) {
  const person = added.length > 0 ? await table.get(Person, keys.person(personId)) : undefined;
  const ties = person && withTies(person, added).ties;
  if (ties) await table.write([{ at: keys.person(personId), set: { ties }, when: "present" }]);
}
