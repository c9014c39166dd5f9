import * as z from "zod";
import type { Page } from "#functions/ports/paging.ts";
import { Objection } from "#schemas/nominations/objection.ts";
import { indexPartitions } from "../index-partitions.ts";
import { parseRow, type WorkTable } from "../work-table.ts";

/*
 * The desk's alerts share one index partition. It holds, in this order, undelivered emails by their time, a few
 * notices, and unanswered objections by their time.
 */
const alerts = { index: "byHolder", partition: indexPartitions.holderOfDeskAlerts() } as const;
const notices = { ...alerts, prefix: "MISSED#", throughPrefix: "NOTED" };
export const undeliveredQuery = { ...alerts, prefix: "0", throughPrefix: "9", newestFirst: true };
export const objectionsQuery = { ...alerts, prefix: "OBJECTION#" };

const objectionsPerPage = 50;

const Row = z.looseObject({ SK: z.string() });

/** Pages need the notices and the oldest objections together, so one cached query serves both. */
async function queryNoticesAndObjections(table: WorkTable) {
  const query = { ...notices, throughPrefix: objectionsQuery.prefix, limit: objectionsPerPage };
  const { items, next } = await table.queryLagging(Row, query);
  const hasAllNotices = next === undefined || items.some(({ SK }) => SK.startsWith("OBJECTION#"));
  return { items, next, hasAllNotices };
}

/** Lists all notices of a kind, newest first. */
export async function listDeskNotices<Schema extends z.ZodType>(
  table: WorkTable,
  schema: Schema,
  kind: "AWAITED-ANSWER" | "ESCALATIONS" | "MISSED-DRAFTS" | "REPLACEMENT",
): Promise<z.output<Schema>[]> {
  const { items, hasAllNotices } = await queryNoticesAndObjections(table);
  const rows = hasAllNotices ? items : await table.queryAllLagging(Row, notices);
  return selectKind(rows, schema, kind).toReversed();
}

export async function listObjectionPage(table: WorkTable, cursor?: string): Promise<Page<Objection>> {
  const query = { ...objectionsQuery, limit: objectionsPerPage };
  if (cursor !== undefined) return table.queryLagging(Objection, { ...query, cursor });
  const { items, next, hasAllNotices } = await queryNoticesAndObjections(table);
  if (!hasAllNotices) return table.queryLagging(Objection, query);
  return { items: selectKind(items, Objection, "OBJECTION#"), ...(next !== undefined && { next }) };
}

const selectKind = <Schema extends z.ZodType>(rows: readonly z.infer<typeof Row>[], schema: Schema, kind: string) =>
  rows.filter(({ SK }) => SK.startsWith(kind)).map((row) => parseRow(schema, row));
