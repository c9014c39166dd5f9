import type { PhoneChange } from "#functions/ports/registry/seat-log.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import { buildPersonPhoneKeys } from "../search/phone-index.ts";
import type { TableWrite } from "../table-writes.ts";

export function buildPhoneWrite({ personId, phone }: PhoneChange): TableWrite {
  // An update cannot remove the keys, so those of a removed number are overwritten.
  const indexKeys = buildPersonPhoneKeys({ id: personId, phone }) ?? {
    duePK: indexPartitions.ofPhone(""),
    dueSK: personId,
  };
  return { at: keys.person(personId), set: { phone, ...indexKeys }, when: "present" };
}

/** For a transaction that writes the person's whole row, and so cannot also update it. */
export function withPhoneChange(people: readonly Person[], change: PhoneChange | undefined): Person[] {
  return people.map((person) => (person.id === change?.personId ? { ...person, phone: change.phone } : person));
}
