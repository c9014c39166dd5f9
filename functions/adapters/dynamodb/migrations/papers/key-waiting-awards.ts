import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { buildQueueKeys } from "../../awards/queue-keys.ts";
import { keys } from "../../keys.ts";
import { entryKeys } from "../../registry/entry-keys.ts";
import { AnyRow } from "../list-awards.ts";
import type { MigrationContext } from "../to-format-2.ts";

/** Lists each waiting earlier award under the province that must confirm it, where the home page looks for it. */
export async function keyWaitingAwards({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const waiting of scanWaitingAwards(scanner)) await writeQueueKeys(table, waiting);
}

export async function* scanWaitingAwards(scanner: MigrationContext["scanner"]): AsyncIterable<EarlierAward[]> {
  for await (const page of scanner.pages(AnyRow, { PK: "ORG#", SK: "AWARD-ENTRY#" })) {
    // A damaged entry must not stop the upgrade. Nobody can confirm it.
    const entries = page.flatMap((row) => EarlierAward.safeParse(row).data ?? []);
    yield entries.filter(({ state }) => state === "waiting");
  }
}

export async function writeQueueKeys(
  table: MigrationContext["table"],
  waiting: readonly EarlierAward[],
): Promise<void> {
  await mapInBatches(waiting, async (entry) => {
    const { id, organisationId } = entry;
    const set = buildQueueKeys(entry, await table.get(Organisation, keys.organisation(organisationId)));
    if (Object.keys(set).length > 0)
      await table.write([{ at: entryKeys.earlierAward(organisationId, id), set, when: "present" }]);
  });
}
