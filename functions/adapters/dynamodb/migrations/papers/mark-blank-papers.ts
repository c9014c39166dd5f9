import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { MigrationContext } from "../to-format-2.ts";

const PaperRow = z.object({ PK: z.string(), SK: z.string(), drawn: z.object({ name: z.string() }) });

/** Before format 20, only the name of its drawn file told that a filed paper had been drawn without a number. */
export async function markBlankPapers({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const page of scanner.pages(PaperRow, { PK: "SUBMISSION#", SK: "SUBMISSION" })) {
    const blank = page.filter(({ drawn }) => drawn.name.includes("-chua-co-so"));
    await mapInBatches(blank, ({ PK, SK }) =>
      table.write([{ at: { PK, SK }, set: { wasDrawnBlank: true }, when: "present" }]),
    );
  }
}
