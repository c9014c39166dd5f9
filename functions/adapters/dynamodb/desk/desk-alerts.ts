import * as z from "zod";
import { indexPartitions } from "../keys.ts";
import { parseRow, type WorkTable } from "../work-table.ts";

const maxRows = 300;

const Row = z.looseObject({ SK: z.string() });

/**
 * Lists open objections, missed drafts or undelivered emails, newest first. They share one index
 * partition, because the desk needs them all and one cached query serves them.
 */
export const listDeskAlerts = async <Schema extends z.ZodType>(
  table: WorkTable,
  schema: Schema,
  kind: "MAIL" | "MISSED-DRAFTS" | "OBJECTION#",
): Promise<z.output<Schema>[]> => {
  const query = { index: "byHolder", partition: indexPartitions.holderOfDeskAlerts() } as const;
  const { items } = await table.query(Row, { ...query, newestFirst: true, limit: maxRows });
  return items.filter(({ SK }) => SK.startsWith(kind)).map((row) => parseRow(schema, row));
};
