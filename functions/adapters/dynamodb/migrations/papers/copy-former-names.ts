import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { Decision } from "#schemas/decision.ts";
import { buildDecidedRow } from "#schemas/rules/decisions/issued-award.rules.ts";
import { buildFormerNameWrites } from "../../awards/dynamo-past-awards.ts";
import { AnyRow } from "../list-awards.ts";
import type { MigrationContext } from "../to-format-2.ts";

/** Copies each awardee's former names to her award's row, so that the pay lists of her other titles ask about them. */
export async function copyFormerNames({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const page of scanner.pages(AnyRow, { PK: "DECISION#", SK: "DECISION" })) {
    for (const stored of page) {
      // A damaged decision has no pay list, and `verify` reports it.
      const { data: decision } = Decision.safeParse(stored);
      if (decision?.number === undefined || decision.date === undefined || decision.amends) continue;

      const numbered = { ...decision, number: decision.number, date: decision.date };
      const renamed = decision.awardees.map((one) => buildDecidedRow(numbered, one)).filter((row) => row.formerNames);
      await mapInBatches(renamed, async (row) => {
        const writes = await buildFormerNameWrites(table, row);
        if (writes.length > 0) await table.write(writes);
      });
    }
  }
}
