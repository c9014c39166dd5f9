/*
 * A unit gets lookup rows with its first dossier, renaming or merger. Most of the units of a list have none of these,
 * and their rows would slow every import.
 */

import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { type ItemKey, keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import { buildLookupWrites, Lookup } from "./lookup-rows.ts";

/** The rows of this many names fit in one transaction. */
const maxNames = 10;

/** The row that says which names of a unit have lookup rows. */
const indexedNamesKey = (id: string): ItemKey => ({ PK: `SEARCH-NAMES#${id}`, SK: "NAMES" });

export async function indexDossierOwner(table: WorkTable, id: string): Promise<void> {
  const [unit, indexed] = await Promise.all([
    table.get(Organisation, keys.organisation(id)),
    table.get(Lookup, indexedNamesKey(id)),
  ]);
  if (unit) await writeLookups(table, indexed, unit);
}

export async function indexEditedUnits(table: WorkTable, units: readonly Organisation[] = []): Promise<void> {
  const rows = await table.getMany(
    Lookup,
    units.map(({ id }) => indexedNamesKey(id)),
  );
  const indexed = new Map(rows.map((row) => [row.id, row]));
  await mapInBatches(
    units.filter(
      ({ id, calledBefore = [], mergedInto }) => indexed.has(id) || calledBefore.length > 0 || mergedInto !== undefined,
    ),
    (unit) => writeLookups(table, indexed.get(unit.id), unit),
  );
}

/** The rows of an earlier name stay, so the search compares the unit's stored names. */
async function writeLookups(
  table: WorkTable,
  indexed: Lookup | undefined,
  { id, name, calledBefore = [] }: Organisation,
): Promise<void> {
  const lookup: Lookup = { kind: "unit", id, names: [...calledBefore, name].slice(-maxNames) };
  if (JSON.stringify(indexed) === JSON.stringify(lookup)) return;
  await table.write([{ put: { ...indexedNamesKey(id), ...lookup } }, ...buildLookupWrites(lookup)]);
}
