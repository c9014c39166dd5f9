import * as providers from "#functions/adapters/providers.ts";
import { inject, type DepsFrom } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { formatCsv } from "#functions/platform/pure/files/csv.ts";
import { csvReply, xlsxReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { formatDateTime, toLocalDate } from "#schemas/values/dates.ts";
import { loadRowsWithStalls, loadSurroundings } from "./alerts/stalled-rows.ts";
import { parseDeskFilter, matchesTurn } from "./desk-filter.rules.ts";
import { buildDeskSheet } from "./desk-workbook.rules.ts";
import { deskMessages } from "./desk.messages.ts";
import { type DeskRow, getBoardScope } from "./desk.rules.ts";
import { loadOpenNominations } from "./list-desk.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailRecords,
  providers.makeWorkbook,
  providers.nominations,
  providers.registry,
  providers.sessions,
  providers.stalls,
];

/** Row limit of an export, so that it finishes within the request timeout. */
const maxExportRows = 2_000;

/** Rows read per query. */
const batchSize = 300;

/** Exports the open nominations by due date, with the board's filters, as a spreadsheet or CSV. */
export async function downloadDesk(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query }: SignedInRequest,
  limit = maxExportRows,
): Promise<Reply> {
  const { language } = pageContext;
  const messages = deskMessages[language];
  const now = deps.clock.now();
  const filter = parseDeskFilter(query);
  const scope = getBoardScope(pageContext);
  const undelivered = await deps.mailRecords.listUndelivered(now);

  const rows: DeskRow[] = [];
  let cursor: string | undefined;
  do {
    const batch = await loadOpenNominations(deps, filter, { cursor, limit: batchSize, scope });
    const surroundings = { ...(await loadSurroundings(deps, batch.items)), undelivered, areMailsCut: false };
    const loaded = await loadRowsWithStalls(deps, batch.items, surroundings);
    rows.push(...loaded.filter((row) => matchesTurn(row, filter)));
    cursor = batch.next;
  } while (cursor !== undefined && rows.length < limit);

  const isTruncated = cursor !== undefined || rows.length > limit;
  const table = buildDeskSheet(rows.slice(0, limit), pageContext, now);
  const notes = isTruncated ? [messages.truncated(limit)] : [];
  const name = messages.fileName(toLocalDate(now));
  if (query.get("as") === "csv") return csvReply(formatCsv(table, notes), `${name}.csv`);
  const sheet = { ...table, notes: [messages.asOf(formatDateTime(now, language)), ...notes] };
  return xlsxReply(await deps.makeWorkbook({ sheets: [sheet] }), `${name}.xlsx`);
}

export const handler = page({
  name: "download-desk",
  for: audiences.desk,
  run: inject(dependencies, downloadDesk),
});
