import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, xlsxReply, type Reply } from "#functions/platform/reply.ts";
import { openUploadedTable, readRecords } from "#functions/serving/http/uploaded-table.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { loadManagedProvinces } from "../organisations/managed-provinces.ts";
import { cooperativesTable } from "./cooperatives-table.rules.ts";
import { buildCooperativesWorkbook } from "./list-workbook.rules.ts";
import { findHomeProvince, findMisplacedRows } from "./office-list.rules.ts";
import { readSheetRows } from "./read-sheet.rules.ts";
import { sheetMessages } from "./sheet.messages.ts";
import { isStaffTable, staffTable } from "./staff/staff-table.rules.ts";
import { downloadStaffTemplate, stageStaff } from "./staff/stage-staff.ts";
import { stageUnits } from "./stage-units.ts";
import { type UploadProblems, UploadSheetPage } from "./upload-sheet.page.tsx";
import { cooperativeSheetText } from "./workbook.messages.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.makeWorkbook,
  providers.nominations,
  providers.publicUrl,
  providers.random,
  providers.readTable,
  providers.registry,
  providers.registrySheets,
  providers.seatChanges,
  providers.sessions,
];

type UploadSheetDeps = DepsFrom<typeof dependencies>;

/** Exports the list of cooperatives as a spreadsheet, and stages an uploaded list of units or staff. */
export async function uploadSheet(
  deps: UploadSheetDeps,
  { pageContext, viewer, method, path, query, form, readUpload }: SignedInRequest,
): Promise<Reply> {
  const provinces = await loadManagedProvinces(deps, viewer);
  const thisYear = Number(toLocalDate(deps.clock.now()).slice(0, 4));
  const years = [thisYear - 1, thisYear, thisYear + 1];
  const typedYear = form.get("year") ?? query.get("year");
  const year = typedYear === null ? thisYear : years.find((one) => String(one) === typedYear);
  if (year === undefined) throw new InvalidInput(`The year of the blocs must be one of ${years.join(", ")}`);
  if (path.split("?")[0]?.endsWith(".xlsx"))
    return query.has("staff")
      ? downloadStaffTemplate(deps, year, pageContext.ownAlliance?.province)
      : downloadSheet(deps, provinces, query, year);
  const choose = (name: string | null | undefined) => provinces.find((one) => one === name);
  const alliances = await deps.registry.listAlliances();
  const homeProvince =
    choose(form.get("for") ?? query.get("province")) ??
    findHomeProvince(viewer, provinces, alliances) ??
    choose(pageContext.ownAlliance?.province);
  const isAdministrator = findViewerSeat(viewer, ["administrator"]) !== undefined;
  const pageProps = { isAdministrator, provinces, homeProvince, years, year };
  if (method === "GET") return htmlReply(pageContext, UploadSheetPage, pageProps);

  const refuse = (problems: UploadProblems) =>
    htmlReply(pageContext, UploadSheetPage, { ...pageProps, ...problems }, 422);
  const opened = await openUploadedTable(deps, readUpload, [cooperativesTable, staffTable]);
  if (opened.outcome === "read" && isStaffTable(opened)) {
    const staff = readRecords(opened, staffTable);
    if (!isAdministrator) return refuse({ isStaff: true });
    if (staff.outcome !== "read") return refuse({ isStaff: true, refusal: staff, notes: staff.notes });
    const { language } = pageContext;
    const staged = await stageStaff(deps, { ...staff, year, sender: viewer.person, language });
    return "id" in staged
      ? seeOther(routes.registryUploadPreview(staged.id))
      : refuse({ invalidCells: staged.wrong, notes: staff.notes });
  }
  const table = readRecords(opened, cooperativesTable);
  const { notes } = table;
  if (table.outcome !== "read") return refuse({ refusal: table, notes });
  const rows = readSheetRows(table.rows);
  if (homeProvince === undefined && rows.every(({ id, province }) => id + province === ""))
    return refuse({ lacksProvince: true });
  const wrong = findMisplacedRows(rows, homeProvince, alliances, toLocalDate(deps.clock.now()));
  const result =
    wrong.length > 0
      ? { wrong, questions: [] }
      : await stageUnits(deps, viewer, { ...pageProps, rows, notes, answers: form });
  if ("id" in result) return seeOther(routes.registryUploadPreview(result.id));
  const { problems } = sheetMessages[pageContext.language];
  const invalidCells = result.wrong.map((cell) => ({ ...cell, right: problems[cell.problem] }));
  return refuse({ invalidCells, notes, questions: result.questions });
}

async function downloadSheet(
  { clock, makeWorkbook, registry, registrySheets }: UploadSheetDeps,
  provinces: readonly string[],
  query: URLSearchParams,
  year: number,
): Promise<Reply> {
  const today = toLocalDate(clock.now());
  const province = provinces.find((entry) => entry === query.get("province"));
  const selectedProvinces = province === undefined ? provinces : [province];
  const empty = query.has("empty");
  const listed = empty ? [] : await registrySheets.listUnits(selectedProvinces, today);
  const units = listed.filter(({ hasEnded }) => !hasEnded);
  const alliances = units.filter(({ organisation }) => organisation.kind === "provincial-alliance");
  const blocs = await mapInBatches(alliances, ({ organisation }) => registry.listClusters(year, organisation.id));
  const bytes = await makeWorkbook(buildCooperativesWorkbook(units, provinces, blocs.flat()));
  const day = formatShortDate(today).replaceAll("/", "-");
  const name = empty ? cooperativeSheetText.emptyName : cooperativeSheetText.fileName(province, day);
  return xlsxReply(bytes, name);
}

export const handler = page({
  name: "upload-sheet",
  for: audiences.provinceManagers,
  files: true,
  run: inject(dependencies, uploadSheet),
});
