import * as z from "zod";
import { indexPartitions } from "../index-partitions.ts";
import { parseRow, type WorkTable } from "../work-table.ts";

const pageSize = 300;

const Row = z.looseObject({ SK: z.string() });

const query = {
  index: "byHolder",
  partition: indexPartitions.holderOfDeskAlerts(),
  newestFirst: true,
} as const;

const notices = { prefix: "MISSED#", throughPrefix: "NOTED" };

/** Where each kind lies in the index. Objections come first, and emails last. */
const ranges = {
  "OBJECTION#": { prefix: "OBJECTION#" },
  "AWAITED-ANSWER": notices,
  ESCALATIONS: notices,
  "MISSED-DRAFTS": notices,
  MAIL: {},
};
type AlertKind = keyof typeof ranges;

/**
 * Lists all open objections, missed drafts, escalations, awaited answers or undelivered emails, newest first. They
 * share one index partition, because the desk needs them all and one cached query usually serves them.
 */
export async function listDeskAlerts<Schema extends z.ZodType>(
  table: WorkTable,
  schema: Schema,
  kind: AlertKind,
): Promise<z.output<Schema>[]> {
  const { items, hasMore } = await listLatestDeskAlerts(table, schema, kind);
  if (!hasMore) return items;
  return selectKind(await table.queryAll(Row, { ...query, ...ranges[kind] }), schema, kind);
}

/** Lists the alerts of a kind that the shared query returns. */
export async function listLatestDeskAlerts<Schema extends z.ZodType>(
  table: WorkTable,
  schema: Schema,
  kind: AlertKind,
): Promise<{ items: z.output<Schema>[]; hasMore: boolean }> {
  const { items, next } = await table.query(Row, { ...query, limit: pageSize });
  const last = items.at(-1)?.SK ?? "";
  const isPassed =
    kind === "OBJECTION#" ? !last.startsWith(kind) : kind !== "MAIL" && last === "MAIL";
  return { items: selectKind(items, schema, kind), hasMore: next !== undefined && !isPassed };
}

const selectKind = <Schema extends z.ZodType>(
  rows: readonly z.infer<typeof Row>[],
  schema: Schema,
  kind: AlertKind,
) => rows.filter(({ SK }) => SK.startsWith(kind)).map((row) => parseRow(schema, row));
