import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { csvOf } from "../../platform/pure/csv.ts";
import { dateAndTime, dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { csv, spreadsheet, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { rowsOf } from "../desk-rows.ts";
import type { DeskRow } from "../desk.rules.ts";
import { readDeskFilter } from "./desk-filter.rules.ts";
import { deskTable } from "./desk-workbook.rules.ts";
import { deskWords } from "./desk.messages.ts";
import { openOnes } from "./list-desk.ts";
import { withStalls } from "./stalled-rows.ts";

/** Rows of one file: read within the time of a page, and more than anybody goes through. */
const mostRows = 2_000;

/** Rows that are read at once. */
const partOfFile = 300;

/** What the board shows, narrowed in the same way, as a spreadsheet or as CSV, with all its parts. */
export const downloadDesk =
  (
    world: Pick<
      World,
      "clock" | "mailRecords" | "makeWorkbook" | "nominations" | "registry" | "stalls"
    >,
    most = mostRows,
  ) =>
  async ({ frame: { language }, viewer, query }: SignedInVisit): Promise<Reply> => {
    if (!deskSeat(viewer)) throw new Forbidden("desk");
    const words = deskWords[language];
    const now = world.clock.now();
    const filter = readDeskFilter(query);
    const rows: DeskRow[] = [];
    let cursor: string | undefined;
    do {
      const [part, inVain] = await Promise.all([
        openOnes(world)(filter, cursor, partOfFile),
        world.mailRecords.inVain(now),
        // The rows ask for them again.
        world.registry.offices(dayOf(now)),
      ]);
      const asked = rowsOf(world, part.items, inVain, now);
      rows.push(...(await withStalls(world)(part.items, asked)));
      cursor = part.next;
    } while (cursor !== undefined && rows.length < most);
    const cut = cursor !== undefined || rows.length > most;
    const table = deskTable(rows.slice(0, most), language);
    const notes = cut ? [words.cut(most)] : [];
    const name = words.fileName(dayOf(now));
    if (query.get("as") === "csv") return csv(csvOf(table, notes), `${name}.csv`);
    const sheet = { ...table, notes: [words.asOf(dateAndTime(now, language)), ...notes] };
    return spreadsheet(await world.makeWorkbook({ sheets: [sheet] }), `${name}.xlsx`);
  };

export const handler = page({
  name: "download-desk",
  for: "signed-in",
  run: inject(
    [
      providers.clock,
      providers.mailRecords,
      providers.makeWorkbook,
      providers.nominations,
      providers.registry,
      providers.stalls,
    ],
    (world) => downloadDesk(world),
  ),
});
