import { Nomination } from "../../../../schemas/nominations/nomination.ts";
import { Organisation } from "../../../../schemas/registry/registry.ts";
import { mapInBatches } from "../../../platform/pure/map-in-batches.ts";
import { retryOnConflict } from "../../../platform/retry-on-conflict.ts";
import { keys } from "../keys.ts";
import { buildNomineeLookupWrites } from "../search/nominee-search.ts";
import { indexDossierOwner, indexEditedUnits } from "../search/unit-lookups.ts";
import type { MigrationContext } from "./to-format-2.ts";

/** Writes the search's lookup rows for stored nominees and units. */
export async function indexNames({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const page of scanner.pages(Nomination, { PK: "NOMINATION#", SK: "NOMINATION" })) {
    const ownerIds = new Set(page.map(({ ownerId }) => ownerId));
    await mapInBatches([...ownerIds], (id) => indexDossierOwner(table, id));
    await mapInBatches(
      page.filter(({ state }) => state !== "closed"),
      ({ id }) =>
        retryOnConflict(async () => {
          const nomination = await table.get(Nomination, keys.nomination(id));
          const writes = nomination ? buildNomineeLookupWrites(undefined, nomination) : [];
          if (!nomination || writes.length === 0) return;
          await table.write([{ check: keys.nomination(id), when: { version: nomination.version } }, ...writes]);
        }),
    );
  }
  for await (const page of scanner.pages(Organisation, { PK: "ORG#", SK: "ORG" })) await indexEditedUnits(table, page);
}
