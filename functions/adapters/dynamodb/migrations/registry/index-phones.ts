import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { Organisation, Person } from "#schemas/registry/registry.ts";
import { type ItemKey, keys } from "../../keys.ts";
import { buildPersonPhoneKeys, buildUnitPhoneKeys } from "../../search/phone-index.ts";
import type { MigrationContext } from "../to-format-2.ts";

/** Lets the search find the stored people and units by their phone numbers. */
export async function indexPhones({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  const addKeys = async (at: ItemKey, set: Readonly<Record<string, string>> = {}) => {
    if (Object.keys(set).length > 0) await table.write([{ at, set, when: "present" }]);
  };

  for await (const page of scanner.pages(Person.pick({ id: true, phone: true }), { PK: "PERSON#", SK: "PERSON" }))
    await mapInBatches(page, (person) => addKeys(keys.person(person.id), buildPersonPhoneKeys(person)));

  for await (const page of scanner.pages(Organisation, { PK: "ORG#", SK: "ORG" }))
    await mapInBatches(page, (unit) => addKeys(keys.organisation(unit.id), buildUnitPhoneKeys(unit)));
}
