import * as z from "zod";
import { indexPartitions } from "../index-partitions.ts";
import { parseRow, type WorkTable } from "../work-table.ts";

const pageSize = 300;

const Row = z.looseObject({ SK: z.string() });

/**
 * Lists all open objections, missed drafts, escalations, awaited answers or undelivered emails, newest first. They
 * share one index partition, because the desk needs them all and one cached query usually serves them.
 */
export async function listDeskAlerts<Schema extends z.ZodType>(
  table: WorkTable,
  schema: Schema,
  kind: "AWAITED-ANSWER" | "ESCALATIONS" | "MAIL" | "MISSED-DRAFTS" | "OBJECTION#",
): Promise<z.output<Schema>[]> {
  const query = {
    index: "byHolder",
    partition: indexPartitions.holderOfDeskAlerts(),
    newestFirst: true,
  } as const;
  const first = await table.query(Row, { ...query, limit: pageSize });
  // The emails come last, so the other kinds end before the first of them.
  const isComplete =
    first.next === undefined || (kind !== "MAIL" && first.items.at(-1)?.SK === "MAIL");
  const range = kind === "MAIL" ? {} : { prefix: "MISSED#", throughPrefix: "OBJECTION#" };
  const rows = isComplete ? first.items : await table.queryAll(Row, { ...query, ...range });
  return rows.filter(({ SK }) => SK.startsWith(kind)).map((row) => parseRow(schema, row));
}
