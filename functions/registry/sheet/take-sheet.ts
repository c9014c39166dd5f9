import type { SheetChange } from "../../../schemas/registry-sheet.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { seeOther, show, spreadsheet, type Reply } from "../../platform/reply.ts";
import { sentTable } from "../../platform/sent-table.ts";
import { isBusy, keptProvinces } from "../kept-provinces.ts";
import { rolesGiven } from "../people.mails.ts";
import { registryWords } from "../show/registry.messages.ts";
import { checkSheet, countChanges, type RowChange } from "./check-sheet.rules.ts";
import { listWorkbook } from "./list-workbook.rules.ts";
import { partsOf, readSheetRows, type SheetRow, type WrongCell } from "./read-sheet.rules.ts";
import { TakeSheetPage } from "./take-sheet.page.tsx";
import { mostTold, sheetTexts } from "./sheet.messages.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.makeWorkbook,
  providers.nominations,
  providers.publicUrl,
  providers.random,
  providers.readTable,
  providers.registry,
  providers.registrySheets,
  providers.seatChanges,
];

type Taking = DepsFrom<typeof dependencies>;

/** The list of cooperatives as a spreadsheet: sent out as it stands, and checked when it comes back. */
export const takeSheet =
  (world: Taking) =>
  async ({ frame, viewer, method, path, query, uploaded }: SignedInVisit): Promise<Reply> => {
    const provinces = await keptProvinces(world)(viewer);
    if (path.split("?")[0]?.endsWith(".xlsx")) return download(world, provinces, query);
    const shown = { frame, provinces };
    if (method === "GET") return show(TakeSheetPage(shown));
    const table = await sentTable(world)(uploaded);
    if (table.outcome !== "read")
      return show(TakeSheetPage({ ...shown, problem: table.outcome }), 422);
    const rows = readSheetRows(table.rows, sheetTexts.heads);
    if (!rows || rows.length === 0) {
      const problem = rows ? "empty" : "no-heads";
      return show(TakeSheetPage({ ...shown, problem }), 422);
    }
    const checked = await check(world, viewer, provinces, rows);
    return "wrong" in checked
      ? show(TakeSheetPage({ ...shown, wrong: checked.wrong }), 422)
      : seeOther(`/registry/sheet/${checked.id}`);
  };

const download = async (
  { clock, makeWorkbook, registrySheets }: Taking,
  provinces: readonly string[],
  query: URLSearchParams,
): Promise<Reply> => {
  const today = dayOf(clock.now());
  const province = provinces.find((one) => one === query.get("province"));
  const wanted = province === undefined ? provinces : [province];
  const empty = query.has("empty");
  const units = empty ? [] : await registrySheets.units(wanted, today);
  const bytes = await makeWorkbook(listWorkbook(units, provinces));
  const day = shortDate(today).replaceAll("/", "-");
  const name = empty ? sheetTexts.emptyName : sheetTexts.fileName(province, day);
  return spreadsheet(bytes, name);
};

/** Holds a list against the registry, and keeps what it changes until its sender has looked it over. */
const check = async (
  world: Taking,
  viewer: Viewer,
  provinces: readonly string[],
  rows: readonly SheetRow[],
): Promise<{ readonly wrong: readonly WrongCell[] } | { readonly id: string }> => {
  const { clock, digester, registrySheets } = world;
  const at = clock.now();
  const today = dayOf(at);
  // Before anything is read: what changes from now on is noticed when the list is to count.
  const { version: seen } = await world.seatChanges.end();
  const id = world.random.id("l");
  const units = await registrySheets.units(provinces, today);
  const people = new Map(
    units.flatMap(({ officers }) => officers.map((one) => [one.email.toLowerCase(), one])),
  );
  const named = new Set(rows.flatMap(({ emails }) => partsOf(emails.toLowerCase())));
  const unknown = [...named].filter((email) => !people.has(email));
  const others = await registrySheets.people(unknown);
  for (const person of others) people.set(person.email.toLowerCase(), person);
  const judging = await world.registry.holdersOfOffice(today);
  // Numbers, since rows that follow each other lie together in the store, and are written faster.
  const numbered = (kind: "o" | "p") => {
    let last = 0;
    return () => `${kind}-${digester(id).slice(0, 10)}${String((last += 1)).padStart(6, "0")}`;
  };
  const { wrong, changes } = checkSheet(rows, {
    judges: new Set(judging.map(({ person }) => person.id)),
    units,
    people,
    provinces,
    today,
    kinds: registryWords.vi.kinds,
    by: viewer.person.id,
    unitId: numbered("o"),
    personId: numbered("p"),
  });
  const ended = changes.filter(({ is }) => is === "ended");
  const busy = await fewAtOnce(ended, ({ organisation }) => isBusy(world)(organisation.id));
  const underWay = ended.flatMap(({ until }, place) =>
    busy[place] === true ? [{ ...until, problem: "busy" as const }] : [],
  );
  if (wrong.length + underWay.length > 0) return { wrong: [...wrong, ...underWay] };
  const counts = countChanges(changes);
  const tells = counts.officers <= mostTold;
  await registrySheets.keep(
    {
      id,
      at,
      seen,
      counts,
      tells,
      by: viewer.person.id,
      provinces: [...new Set(changes.map(({ organisation }) => organisation.province))],
      ending: ended.slice(0, 20).map(({ organisation }) => organisation.name),
    },
    changes
      .filter(({ is }) => is !== "unchanged")
      .map((change) =>
        writtenOf(change, tells ? { day: today, publicUrl: world.publicUrl } : undefined),
      ),
  );
  return { id };
};

/** What is written of a row, with the mails that tell new officers. */
const writtenOf = (
  { organisation, people, officers }: RowChange,
  tells: { readonly day: string; readonly publicUrl: string } | undefined,
): SheetChange => ({
  organisations: [organisation],
  people: [...people],
  roles: officers.map(({ role }) => role),
  mails: officers.flatMap(({ person }) =>
    tells === undefined
      ? []
      : [rolesGiven({ roles: ["officer"], organisation, next: person, ...tells })],
  ),
});

export const handler = page({
  name: "take-sheet",
  for: "signed-in",
  files: true,
  run: inject(dependencies, takeSheet),
});
