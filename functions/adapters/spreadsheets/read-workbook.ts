import type { TableSearch, UploadedTable } from "#functions/ports/documents.ts";
import type { Table, UnreadableFile } from "#schemas/documents/table.ts";
import { InvalidFile } from "../inspection/invalid-file.ts";
import { readZipEntries, readZipEntry, streamZipEntry, type ZipEntry } from "../inspection/zip-entries.ts";
import { type CellFormatter, createCellFormatter } from "./display-cell.ts";
import { type CellStyle, readSheet, type WorkbookContext } from "./read-sheet.ts";
import { copyCellText, isTrue, streamXml } from "./stream-xml.ts";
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
  { score, helpSheets }: TableSearch,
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
  const active = sheets[activeIndex];
  const visible = sheets
    .filter(({ hidden }) => !hidden)
    .filter(({ name }, index) => index === 0 || !helpSheets.includes(name.normalize("NFC")))
    .toSorted((one, other) => Number(other === active) - Number(one === active));
  let best: { sheet: SheetEntry; table: Table; score: number } | undefined;
  for (const sheet of visible) {
    const table = await readSheet(sheet.entry, context, budget);
    const candidate = { sheet, table, score: score(table) };
    if (!best || candidate.score > best.score) best = candidate;
    if (best.score === 1) break;
  }
  if (!best) throw new InvalidFile("damaged", "no-sheet");
  const otherSheets: string[] = [];
  for (const sheet of visible)
    if (sheet !== best.sheet && (await hasCells(sheet.entry, budget))) otherSheets.push(sheet.name);
  const hiddenSheets = sheets.filter(({ hidden }) => hidden).map(({ name }) => name);
  return { outcome: "read", ...best.table, hiddenSheets, otherSheets };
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
  const codes = new Map<string, string>();
  const byId = new Map<string, CellFormatter>();
  const styles: CellStyle[] = [];
  const struckFonts = new Set<number>();
  const struckConditions = new Set<number>();
  let [font, condition] = [-1, -1];
  await streamXml(entry, budget, {
    open: (name, attribute, parent) => {
      if (parent === "fonts") font += 1;
      if (parent === "dxfs") condition += 1;
      if (name === "strike" && isStrikeOn(attribute)) {
        budget.zip.spend();
        if (condition < 0) struckFonts.add(font);
        else struckConditions.add(condition);
      }
      if (parent !== "numFmts" && parent !== "cellXfs") return;
      budget.zip.spend(styleCost);
      const id = attribute("numFmtId") ?? "0";
      if (parent === "numFmts") {
        const code = copyCellText(attribute("formatCode") ?? "");
        budget.spendText(code);
        codes.set(id, code);
        return;
      }
      const formatter = byId.get(id) ?? createCellFormatter(id, codes.get(id), uses1904Dates);
      byId.set(id, formatter);
      styles.push({ format: formatter, struck: struckFonts.has(Number(attribute("fontId") ?? 0)) });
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
