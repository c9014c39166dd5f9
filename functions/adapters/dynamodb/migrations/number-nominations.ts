import { Nomination, ReportedNomination } from "../../../../schemas/nominations/nomination.ts";
import { isProvincial } from "../../../../schemas/rules/provincial.rules.ts";
import { mapInBatches } from "../../../platform/pure/map-in-batches.ts";
import { retryOnConflict } from "../../../platform/retry-on-conflict.ts";
import { keys } from "../keys.ts";
import { restoreReference } from "../nominations/references.ts";
import { buildNomineeNameKeys } from "../report-rows.ts";
import type { TableWrite } from "../table-writes.ts";
import type { MigrationContext } from "./to-format-2.ts";

/** Gives each nomination its reference, and adds a province's open nominees to the search by name. */
export async function numberNominations({
  table,
  scanner,
}: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const page of scanner.pages(Nomination, { PK: "NOMINATION#", SK: "NOMINATION" })) {
    const unnumbered = page.filter(({ reference }) => reference === undefined);
    await mapInBatches(unnumbered, ({ id }) =>
      retryOnConflict(async () => {
        const nomination = await table.get(Nomination, keys.nomination(id));
        if (!nomination) return;
        const { reference, writes } = await restoreReference(table, nomination);
        await table.write([
          { at: keys.nomination(id), set: { reference }, when: { version: nomination.version } },
          ...writes,
          ...buildNameWrites(nomination),
        ]);
      }),
    );
  }
}

function buildNameWrites(nomination: Nomination): TableWrite[] {
  const { id, seasonId, dossierVersion, ending } = nomination;
  if (!isProvincial(nomination) || dossierVersion === 0 || ending !== undefined) return [];
  const entry = ReportedNomination.parse(nomination);
  return [{ at: keys.nominated(seasonId, id), set: buildNomineeNameKeys(entry) }];
}
