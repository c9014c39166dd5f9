import type { TableRow } from "../../../schemas/documents/workbook.ts";
import type { SpreadsheetReader } from "../../ports/documents.ts";
import {
  type InspectionBudget,
  createInspectionBudget,
  defaultInspectionLimits,
} from "../inspection/inspection-budget.ts";
import { Refusal } from "../inspection/refusal.ts";
import { decodeXmlEntities } from "../inspection/xml-tags.ts";
import { readZipEntries, streamZipEntry, type ZipEntry } from "../inspection/zip-entries.ts";
import { readCsv } from "./read-csv.ts";

/** Limit on non-empty rows. The country has about 35,000 cooperatives. */
const maxRows = 60_000;
/** Columns beyond this are ignored. */
const maxColumns = 26;
const maxTagLength = 2 ** 20;
const limits = { ...defaultInspectionLimits, milliseconds: 25_000 };

/** The OLE signature of pre-2007 and encrypted spreadsheets. */
const oleSignature = Buffer.from("d0cf11e0a1b11ae1", "hex");

/**
 * Reads the cell values from a CSV file or the first sheet of an `.xlsx` file. Formulas, macros and
 * other content are never evaluated. Empty rows are skipped without using memory.
 */
export const readSpreadsheet: SpreadsheetReader = async (file) => {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.length);
  if (bytes.subarray(0, oleSignature.length).equals(oleSignature)) return { outcome: "old" };
  try {
    const rows =
      bytes.toString("latin1", 0, 2) === "PK"
        ? await readSheet(bytes)
        : readCsv(bytes, maxRows, createInspectionBudget(limits));
    return { outcome: "read", rows };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const large = error.reason === "decompression-bomb" || error.reason === "timed-out";
    return { outcome: large ? "too-large" : "damaged" };
  }
};

const readSheet = async (bytes: Buffer): Promise<TableRow[]> => {
  const budget = createInspectionBudget(limits);
  const entries = readZipEntries(bytes, budget);
  const entriesByName = new Map(entries.map((entry) => [entry.name, entry]));
  const { path, uses1904Dates } = await findFirstSheet(entriesByName, budget);
  const sheet = entriesByName.get(path);
  if (!sheet) throw new Refusal("damaged", "no-sheet");
  return readRows(
    sheet,
    await readSharedStrings(entriesByName.get("xl/sharedStrings.xml"), budget),
    {
      budget,
      uses1904Dates,
    },
  );
};

/** Finds the first sheet's path, and whether the workbook uses the 1904 date system of old Macs. */
const findFirstSheet = async (entries: ReadonlyMap<string, ZipEntry>, budget: InspectionBudget) => {
  let id: string | undefined;
  let uses1904Dates = false;
  let target: string | undefined;
  await forEachTag(entries.get("xl/workbook.xml"), budget, ({ name, attribute }) => {
    if (name === "sheet") id ??= attribute("id");
    if (name === "workbookPr") uses1904Dates = /^(1|true)$/.test(attribute("date1904") ?? "");
  });
  await forEachTag(entries.get("xl/_rels/workbook.xml.rels"), budget, ({ name, attribute }) => {
    if (name === "Relationship" && attribute("Id") === id) target ??= attribute("Target");
  });
  const path = target?.startsWith("/") ? target.slice(1) : `xl/${target}`;
  return { path, uses1904Dates };
};

const readSharedStrings = async (
  entry: ZipEntry | undefined,
  budget: InspectionBudget,
): Promise<string[]> => {
  const texts: string[] = [];
  let inPhoneticRun = false;
  await forEachTag(entry, budget, ({ name, closes, text }) => {
    if (name === "si" && !closes) texts.push("");
    if (name === "rPh") inPhoneticRun = !closes; // Japanese phonetic guides are not cell text.
    if (name === "t" && !closes && !inPhoneticRun)
      texts.push((texts.pop() ?? "") + copyDecodedText(text()));
  });
  return texts;
};

type SheetContext = { readonly budget: InspectionBudget; readonly uses1904Dates: boolean };

const readRows = async (
  sheet: ZipEntry,
  shared: readonly string[],
  { budget, uses1904Dates }: SheetContext,
): Promise<TableRow[]> => {
  const rows: TableRow[] = [];
  let number = 0;
  let cells: (string | number | undefined)[] = [];
  let column = -1;
  let type = "";
  let value: string | undefined;
  const parseCellValue = (rawValue: string): string | number => {
    if (type === "s") return shared[Number(rawValue)] ?? "";
    if (type !== "" && type !== "n") return copyDecodedText(rawValue);
    // In the 1904 date system a number would be misread as another date, so keep it as text.
    return uses1904Dates || !Number.isFinite(Number(rawValue)) ? rawValue : Number(rawValue);
  };
  await forEachTag(sheet, budget, ({ name, closes, empty, attribute, text }) => {
    if (name === "row" && !closes) {
      number = Number(attribute("r") ?? number + 1);
      cells = [];
      column = -1;
    } else if (name === "c" && !closes) {
      column = parseColumnIndex(attribute("r")) ?? column + 1;
      type = attribute("t") ?? "";
      value = undefined;
    } else if ((name === "v" || name === "t") && !closes && !empty) value = (value ?? "") + text();
    if (name === "c" && (closes || empty) && value !== undefined && column < maxColumns) {
      const cellValue = parseCellValue(value);
      if (cellValue !== "") cells[column] = cellValue;
    }
    if (name === "row" && closes && cells.length > 0) rows.push({ number, cells });
    if (rows.length > maxRows) throw new Refusal("decompression-bomb", "rows");
  });
  return rows;
};

/** Decodes XML text into a new string. A V8 substring would keep the whole XML chunk in memory. */
const copyDecodedText = (text: string): string => Buffer.from(decodeXmlEntities(text)).toString();

/** Returns the zero-based column of a cell address: 1 for `B7`. */
const parseColumnIndex = (address = ""): number | undefined => {
  const letters = /^[A-Z]{1,3}/.exec(address)?.[0];
  if (letters === undefined) return undefined;
  return Buffer.from(letters).reduce((sum, letter) => sum * 26 + letter - 64, 0) - 1;
};

type Tag = {
  readonly name: string;
  readonly closes: boolean;
  readonly empty: boolean;
  readonly attribute: (name: keyof typeof attributePatterns) => string | undefined;
  /** Returns the text that follows the tag. */
  readonly text: () => string;
};

const attribute = (name: string) => new RegExp(`[\\s:]${name}\\s*=\\s*["']([^"']*)`);
const attributePatterns = {
  r: attribute("r"),
  t: attribute("t"),
  id: attribute("id"),
  date1904: attribute("date1904"),
  Id: attribute("Id"),
  Target: attribute("Target"),
};

/**
 * Streams the XML tags of a ZIP entry. A large sheet has millions, so attributes and text are
 * extracted only on demand.
 */
const forEachTag = async (
  entry: ZipEntry | undefined,
  budget: InspectionBudget,
  onTag: (tag: Tag) => void,
): Promise<void> => {
  if (!entry) return;
  const decoder = new TextDecoder();
  let rest = "";
  await streamZipEntry(entry, budget, (chunk) => {
    const xml = rest + decoder.decode(chunk, { stream: true });
    const lastTagStart = Math.max(xml.lastIndexOf("<"), 0);
    if (xml.length - lastTagStart > maxTagLength) throw new Refusal("damaged", "xml");
    scanTags(xml.slice(0, lastTagStart), onTag);
    rest = xml.slice(lastTagStart);
  });
  scanTags(rest, onTag);
};

const scanTags = (xml: string, onTag: (tag: Tag) => void) => {
  for (let offset = xml.indexOf("<"); offset >= 0;) {
    const end = xml.indexOf(">", offset);
    if (end < 0) return;
    const next = xml.indexOf("<", end);
    const closes = xml[offset + 1] === "/";
    const inner = xml.slice(closes ? offset + 2 : offset + 1, end);
    const name = /^[^\s/]*/.exec(inner)?.[0] ?? "";
    onTag({
      name: name.slice(name.indexOf(":") + 1),
      closes,
      empty: xml[end - 1] === "/",
      attribute: (attributeName) => {
        const match = attributePatterns[attributeName].exec(inner)?.[1];
        return match === undefined ? undefined : decodeXmlEntities(match);
      },
      text: () => xml.slice(end + 1, next < 0 ? undefined : next),
    });
    offset = next;
  }
};
