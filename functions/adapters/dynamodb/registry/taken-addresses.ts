import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { listImportIds } from "../seats/dynamo-seat-log.ts";
import { loadSeatLogHead } from "../seats/seat-log-reads.ts";
import type { WorkTable } from "../work-table.ts";
import { findPeopleByEmail } from "./people-by-email.ts";
import { listUnwrittenChanges } from "./sheet-parts.ts";

type TakenAddress = { readonly person: Person; readonly holder: Person };

/**
 * Finds who else has these people's addresses, stored or in a sheet that is still being written. An import overwrites
 * claims, so it must ask before its first write.
 */
export async function findTakenAddresses(table: WorkTable, people: readonly Person[]): Promise<TakenAddress[]> {
  if (people.length === 0) return [];
  const byAddress = new Map(people.map((person) => [person.email.toLowerCase(), person]));
  // Sheets first, so that a part that is written meanwhile is seen by one of the reads.
  const unwritten = await mapInBatches(listImportIds(await loadSeatLogHead(table)), (id) =>
    listUnwrittenChanges(table, id),
  );
  const stored = await findPeopleByEmail(table, [...byAddress.keys()]);
  return [...unwritten.flat().flatMap((change) => change.people), ...stored].flatMap((holder) => {
    const person = byAddress.get(holder.email.toLowerCase());
    return person && person.id !== holder.id ? { person, holder } : [];
  });
}
