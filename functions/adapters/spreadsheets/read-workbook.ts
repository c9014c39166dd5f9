import type { TableSearch, UploadedTable } from "#functions/ports/documents.ts";
import type { NamedTable, Table, UnreadableFile } from "#schemas/documents/table.ts";
import { InvalidFile } from "../inspection/invalid-file.ts";
import { readZipEntries, readZipEntry, streamZipEntry, type ZipEntry } from "../inspection/zip-entries.ts";
import { type CellFormatter, createCellFormatter } from "./display-cell.ts";
import { readComments } from "./read-comments.ts";
import { type CellStyle, readSheet, type WorkbookContext } from "./read-sheet.ts";
import { type AttributeReader, copyCellText, isTrue, streamXml } from "./stream-xml.ts";
import type { TableBudget } from "./table-limits.ts";
import { createRunCollector, isStrikeOn, type RichText } from "./text-runs.ts";

type SheetEntry = { readonly name: string; readonly hidden: boolean; readonly entry: ZipEntry };
type PartFinder = (path: string) => ZipEntry | undefined;

/** Excel's own limit is 65,490 styles. Each costs as much memory as this many cells. */
const styleCost = 16;

/**
 * Reads the visible sheet of an `.xlsx` file that holds the wanted table, trying first the one that Excel opens on.
 * Sheets are streamed: a library that loads a whole workbook needs 142 MB for the national list.
 */
export async function readWorkbook(
  bytes: Buffer,
  { score, helpSheets, readsAllSheets = false, readsComments = false }: TableSearch,
  budget: TableBudget,
): Promise<UploadedTable | UnreadableFile> {
  const entries = readZipEntries(bytes, budget.zip);
  const byName = new Map(entries.map((entry) => [entry.name.toLowerCase(), entry]));
  const findPart: PartFinder = (path) => byName.get(path.toLowerCase());
  if (!findPart("xl/workbook.xml")) return { outcome: nameOtherArchive(findPart, budget) };

  const { sheets, activeIndex, ...settings } = await readSheetList(findPart, budget);
  const context = {
    ...settings,
    strings: await readSharedStrings(findPart("xl/sharedStrings.xml"), budget),
    ...(await readStyles(findPart("xl/styles.xml"), settings.uses1904Dates, budget)),
  };

  const candidates = listCandidateSheets(sheets, activeIndex, helpSheets);
  const hiddenSheets = sheets.filter(({ hidden }) => hidden).map(({ name }) => name);
  if (readsAllSheets) {
    const inOrder = sheets.filter((sheet) => candidates.includes(sheet));
    const all = await readAllSheets(inOrder, context, findPart, budget);
    return { outcome: "read", ...all, hiddenSheets, otherSheets: [] };
  }

  const best = await readBestSheet(candidates, score, context, budget);

  const otherSheets: string[] = [];
  for (const sheet of candidates)
    if (sheet !== best.sheet && (await hasCells(sheet.entry, budget))) otherSheets.push(sheet.name);
  const comments = readsComments ? await readComments(best.sheet.entry, findPart, budget) : [];
  return { outcome: "read", ...best.table, name: best.sheet.name, comments, hiddenSheets, otherSheets };
}

/** Returns the visible sheets, the active one first. A help sheet is left out unless it is the first visible one. */
function listCandidateSheets(
  sheets: readonly SheetEntry[],
  activeIndex: number,
  helpSheets: TableSearch["helpSheets"],
): SheetEntry[] {
  const active = sheets[activeIndex];
  return sheets
    .filter(({ hidden }) => !hidden)
    .filter(({ name }, index) => index === 0 || !helpSheets.includes(name.normalize("NFC")))
    .toSorted((one, other) => Number(other === active) - Number(one === active));
}

async function readAllSheets(
  entries: readonly SheetEntry[],
  context: WorkbookContext,
  findPart: PartFinder,
  budget: TableBudget,
) {
  const tables: NamedTable[] = [];
  for (const { name, entry } of entries) {
    const comments = await readComments(entry, findPart, budget);
    tables.push({ ...(await readSheet(entry, context, budget)), name, comments });
  }

  const [first] = tables;
  if (!first) throw new InvalidFile("damaged", "no-sheet");
  return { ...first, sheets: tables.filter(({ rows }) => rows.length > 0) };
}

type ScoredSheet = { readonly sheet: SheetEntry; readonly table: Table; readonly score: number };

const perfectScore = 1;

async function readBestSheet(
  sheets: readonly SheetEntry[],
  score: TableSearch["score"],
  context: WorkbookContext,
  budget: TableBudget,
): Promise<ScoredSheet> {
  let best: ScoredSheet | undefined;
  for (const sheet of sheets) {
    const table = await readSheet(sheet.entry, context, budget);
    const candidate = { sheet, table, score: score(table) };
    if (!best || candidate.score > best.score) best = candidate;
    if (best.score === perfectScore) break;
  }

  if (!best) throw new InvalidFile("damaged", "no-sheet");
  return best;
}

function nameOtherArchive(findPart: PartFinder, budget: TableBudget): "ods" | "old" | "not-a-table" {
  if (findPart("xl/workbook.bin")) return "old";
  const entry = findPart("mimetype");
  const mediaType = entry ? readZipEntry(entry, budget.zip).toString("latin1") : "";
  return mediaType.includes("opendocument.spreadsheet") ? "ods" : "not-a-table";
}

async function readSheetList(findPart: PartFinder, budget: TableBudget) {
  const parts = new Map<string | undefined, ZipEntry | undefined>();
  await streamXml(findPart("xl/_rels/workbook.xml.rels"), budget, {
    open: (_name, attribute) => {
      budget.zip.spend(styleCost);
      const target = attribute("Target") ?? "";
      parts.set(attribute("Id"), findPart(target.startsWith("/") ? target.slice(1) : `xl/${target}`));
    },
  });

  const sheets: SheetEntry[] = [];
  const settings = { activeIndex: 0, uses1904Dates: false, recalculatesOnLoad: false };
  await streamXml(findPart("xl/workbook.xml"), budget, {
    open: (name, attribute, parent) => {
      if (name === "workbookPr" && parent === "workbook") settings.uses1904Dates = isTrue(attribute("date1904"));
      if (name === "calcPr") settings.recalculatesOnLoad = isTrue(attribute("fullCalcOnLoad"));
      if (name === "workbookView") settings.activeIndex = Number(attribute("activeTab") ?? 0);
      if (name !== "sheet") return;
      budget.zip.spend(styleCost);
      const entry = parts.get(attribute("id"));
      if (!entry) throw new InvalidFile("damaged", "no-sheet");
      const hidden = (attribute("state") ?? "visible") !== "visible";
      sheets.push({ name: copyCellText(attribute("name") ?? "").slice(0, 31), hidden, entry });
    },
  });
  return { sheets, ...settings };
}

async function readSharedStrings(entry: ZipEntry | undefined, budget: TableBudget): Promise<RichText[]> {
  const strings: RichText[] = [];
  const runs = createRunCollector(budget);
  await streamXml(entry, budget, {
    open: runs.open,
    close: (name, text, parent) => {
      runs.close(name, text, parent);
      if (name !== "si") return;
      budget.zip.spend();
      strings.push(runs.take());
    },
  });
  return strings;
}

async function readStyles(
  entry: ZipEntry | undefined,
  uses1904Dates: boolean,
  budget: TableBudget,
): Promise<Pick<WorkbookContext, "struckConditions" | "styles">> {
  const formatCodes = new Map<string, string>();
  const formatters = new Map<string, CellFormatter>();
  const styles: CellStyle[] = [];
  const struckFonts = new Set<number>();
  const struckConditions = new Set<number>();
  let fontIndex = -1;
  let conditionIndex = -1;

  // The conditional formats follow the fonts, so a strike belongs to a font until the first of them.
  const addStrike = (): void => {
    budget.zip.spend();
    if (conditionIndex < 0) struckFonts.add(fontIndex);
    else struckConditions.add(conditionIndex);
  };

  const addFormatCode = (attribute: AttributeReader): void => {
    budget.zip.spend(styleCost);
    const code = copyCellText(attribute("formatCode") ?? "");
    budget.spendText(code);
    formatCodes.set(attribute("numFmtId") ?? "0", code);
  };

  const addStyle = (attribute: AttributeReader): void => {
    budget.zip.spend(styleCost);
    const id = attribute("numFmtId") ?? "0";
    const format = formatters.get(id) ?? createCellFormatter(id, formatCodes.get(id), uses1904Dates);
    formatters.set(id, format);
    styles.push({ format, struck: struckFonts.has(Number(attribute("fontId") ?? 0)) });
  };

  await streamXml(entry, budget, {
    open: (name, attribute, parent) => {
      if (parent === "fonts") fontIndex += 1;
      if (parent === "dxfs") conditionIndex += 1;
      if (name === "strike" && isStrikeOn(attribute)) addStrike();
      if (parent === "numFmts") addFormatCode(attribute);
      if (parent === "cellXfs") addStyle(attribute);
    },
  });
  return { styles, struckConditions };
}

/** Tells a used sheet from an empty "Sheet2" without parsing it. */
async function hasCells(entry: ZipEntry, budget: TableBudget): Promise<boolean> {
  let found = false;
  await streamZipEntry(entry, budget.zip, (chunk) => {
    found ||= /[<:](?:v|is)>/u.test(chunk.toString("latin1"));
  });
  return found;
}
