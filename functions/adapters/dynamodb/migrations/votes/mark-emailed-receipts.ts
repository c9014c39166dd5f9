import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { MigrationContext } from "../to-format-2.ts";

/** The scan also returns a session's parts, which have no `opensAt`. */
const SessionRow = z.object({
  PK: z.string(),
  SK: z.string(),
  round: z.int().optional(),
  opensAt: z.string().optional(),
});

/**
 * Marks every round that has begun. No record says under which release a ballot was cast, so format 20 may hold rounds
 * of the releases that emailed their receipts.
 */
export async function markEmailedReceipts({
  clock,
  scanner,
  table,
}: Pick<MigrationContext, "clock" | "scanner" | "table">): Promise<void> {
  for await (const page of scanner.pages(SessionRow, { PK: "SESSION#", SK: "SESSION" })) {
    const begun = page.filter(({ opensAt }) => opensAt !== undefined && opensAt <= clock.now());
    await mapInBatches(begun, ({ PK, SK, round }) =>
      table.write([{ at: { PK, SK }, set: { lastRoundWithEmailedReceipts: round }, when: "present" }]),
    );
  }
}
