import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { isOfficeDossier } from "#schemas/rules/provincial.rules.ts";
import { HistoryRow } from "../awards/dynamo-past-awards.ts";
import { keys } from "../keys.ts";
import { buildIndexKeys } from "../nominations/index-keys.ts";
import { AnyRow, listRow } from "./list-awards.ts";
import type { MigrationContext } from "./to-format-2.ts";

type Context = Pick<MigrationContext, "scanner" | "table">;

const isReturnedToOffice = (nomination: Nomination): boolean =>
  nomination.state === "returned" && isOfficeDossier(nomination);

/** Makes each returned paper dossier a task of the office that entered it. */
export async function listReturnedPapers({ table, scanner }: Context): Promise<void> {
  for await (const page of scanner.pages(Nomination, { PK: "NOMINATION#", SK: "NOMINATION" }))
    await mapInBatches(page.filter(isReturnedToOffice), ({ id }) =>
      retryOnConflict(async () => {
        const at = keys.nomination(id);
        const nomination = await table.get(Nomination, at);
        if (nomination && isReturnedToOffice(nomination))
          await table.write([{ at, set: buildIndexKeys(nomination), when: { version: nomination.version } }]);
      }),
    );
}

/** Returns to the register the grants that a withdrawal took out of it. */
export async function listWithdrawnGrants({ table, scanner }: Context): Promise<void> {
  for await (const page of scanner.pages(AnyRow, { PK: "ORG#", SK: "AWARD" }))
    await mapInBatches(page, async ({ PK, SK, ...stored }) => {
      if (HistoryRow.safeParse(stored).data?.state === "withdrawn")
        await retryOnConflict(() => listRow(table, { PK, SK }, new Map()));
    });
}
