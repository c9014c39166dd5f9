import type { TableRow } from "../../../schemas/papers/workbook.ts";
import type { TableReader } from "../../ports/documents.ts";
import { type Effort, startEffort, usualLimits } from "../inspection/effort.ts";
import { Refusal } from "../inspection/refusal.ts";
import { decodeEntities } from "../inspection/xml-tags.ts";
import { readZipEntries, weighEntry, type ZipEntry } from "../inspection/zip-entries.ts";
import { readCsv } from "./read-csv.ts";

/** Rows with something in them; the country has some 35,000 cooperatives. */
const mostRows = 60_000;
/** Columns further to the right are not read. */
const mostColumns = 26;
const longestTag = 2 ** 20;
const limits = { ...usualLimits, milliseconds: 25_000 };

/** What spreadsheets were before 2007, and what encrypted ones still are. */
const oldFormat = Buffer.from("d0cf11e0a1b11ae1", "hex");

/**
 * Reads the first sheet of an `.xlsx` file, or a CSV, as the values that its reader saw. Formulas, macros and
 * whatever else a file may carry are never looked at; many empty rows cost only the time to pass them.
 */
export const readTable: TableReader = async (file) => {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.length);
  if (bytes.subarray(0, oldFormat.length).equals(oldFormat)) return { outcome: "old" };
  try {
    const rows =
      bytes.toString("latin1", 0, 2) === "PK"
        ? await readSheet(bytes)
        : readCsv(bytes, mostRows, startEffort(limits));
    return { outcome: "read", rows };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const large = error.reason === "decompression-bomb" || error.reason === "timed-out";
    return { outcome: large ? "too-large" : "damaged" };
  }
};

const readSheet = async (bytes: Buffer): Promise<TableRow[]> => {
  const effort = startEffort(limits);
  const entries = readZipEntries(bytes, effort);
  const texts = new Map(entries.map((entry) => [entry.name, entry]));
  const { path, oldDays } = await firstSheet(texts, effort);
  const sheet = texts.get(path);
  if (!sheet) throw new Refusal("damaged", "no-sheet");
  return rowsOf(sheet, await sharedTexts(texts.get("xl/sharedStrings.xml"), effort), {
    effort,
    oldDays,
  });
};

/** Where the first sheet lies, and whether days are counted from 1904 on, as old Macs did. */
const firstSheet = async (entries: ReadonlyMap<string, ZipEntry>, effort: Effort) => {
  let id: string | undefined;
  let oldDays = false;
  let target: string | undefined;
  await eachTag(entries.get("xl/workbook.xml"), effort, ({ name, attribute }) => {
    if (name === "sheet") id ??= attribute("id");
    if (name === "workbookPr") oldDays = /^(1|true)$/.test(attribute("date1904") ?? "");
  });
  await eachTag(entries.get("xl/_rels/workbook.xml.rels"), effort, ({ name, attribute }) => {
    if (name === "Relationship" && attribute("Id") === id) target ??= attribute("Target");
  });
  const path = target?.startsWith("/") ? target.slice(1) : `xl/${target}`;
  return { path, oldDays };
};

const sharedTexts = async (entry: ZipEntry | undefined, effort: Effort): Promise<string[]> => {
  const texts: string[] = [];
  let spoken = false;
  await eachTag(entry, effort, ({ name, closes, text }) => {
    if (name === "si" && !closes) texts.push("");
    if (name === "rPh") spoken = !closes; // How it is read aloud in Japanese.
    if (name === "t" && !closes && !spoken) texts.push((texts.pop() ?? "") + own(text()));
  });
  return texts;
};

type Reading = { readonly effort: Effort; readonly oldDays: boolean };

const rowsOf = async (
  sheet: ZipEntry,
  shared: readonly string[],
  { effort, oldDays }: Reading,
): Promise<TableRow[]> => {
  const rows: TableRow[] = [];
  let number = 0;
  let cells: (string | number | undefined)[] = [];
  let column = -1;
  let type = "";
  let value: string | undefined;
  const valueOf = (written: string): string | number => {
    if (type === "s") return shared[Number(written)] ?? "";
    if (type !== "" && type !== "n") return own(written);
    // A day that is counted otherwise would be taken for another one.
    return oldDays || !Number.isFinite(Number(written)) ? written : Number(written);
  };
  await eachTag(sheet, effort, ({ name, closes, empty, attribute, text }) => {
    if (name === "row" && !closes) {
      number = Number(attribute("r") ?? number + 1);
      cells = [];
      column = -1;
    } else if (name === "c" && !closes) {
      column = columnOf(attribute("r")) ?? column + 1;
      type = attribute("t") ?? "";
      value = undefined;
    } else if ((name === "v" || name === "t") && !closes && !empty) value = (value ?? "") + text();
    if (name === "c" && (closes || empty) && value !== undefined && column < mostColumns) {
      const read = valueOf(value);
      if (read !== "") cells[column] = read;
    }
    if (name === "row" && closes && cells.length > 0) rows.push({ number, cells });
    if (rows.length > mostRows) throw new Refusal("decompression-bomb", "rows");
  });
  return rows;
};

/** A text out of XML that does not keep all the XML around it in memory. */
const own = (text: string): string => Buffer.from(decodeEntities(text)).toString();

/** 1 for `B7`. */
const columnOf = (address = ""): number | undefined => {
  const letters = /^[A-Z]{1,3}/.exec(address)?.[0];
  if (letters === undefined) return undefined;
  return Buffer.from(letters).reduce((sum, letter) => sum * 26 + letter - 64, 0) - 1;
};

type Tag = {
  readonly name: string;
  readonly closes: boolean;
  readonly empty: boolean;
  readonly attribute: (name: keyof typeof attributes) => string | undefined;
  /** What follows the tag. */
  readonly text: () => string;
};

const attribute = (name: string) => new RegExp(`[\\s:]${name}\\s*=\\s*["']([^"']*)`);
const attributes = {
  r: attribute("r"),
  t: attribute("t"),
  id: attribute("id"),
  date1904: attribute("date1904"),
  Id: attribute("Id"),
  Target: attribute("Target"),
};

/** Walks the tags of a part as it is unpacked. A long sheet has millions: nothing is cut out that is not asked for. */
const eachTag = async (
  entry: ZipEntry | undefined,
  effort: Effort,
  see: (tag: Tag) => void,
): Promise<void> => {
  if (!entry) return;
  const decoder = new TextDecoder();
  let rest = "";
  await weighEntry(entry, effort, (piece) => {
    const xml = rest + decoder.decode(piece, { stream: true });
    const whole = Math.max(xml.lastIndexOf("<"), 0);
    if (xml.length - whole > longestTag) throw new Refusal("damaged", "xml");
    walk(xml.slice(0, whole), see);
    rest = xml.slice(whole);
  });
  walk(rest, see);
};

const walk = (xml: string, see: (tag: Tag) => void) => {
  for (let at = xml.indexOf("<"); at >= 0;) {
    const end = xml.indexOf(">", at);
    if (end < 0) return;
    const next = xml.indexOf("<", end);
    const closes = xml[at + 1] === "/";
    const inner = xml.slice(closes ? at + 2 : at + 1, end);
    const name = /^[^\s/]*/.exec(inner)?.[0] ?? "";
    see({
      name: name.slice(name.indexOf(":") + 1),
      closes,
      empty: xml[end - 1] === "/",
      attribute: (wanted) => {
        const found = attributes[wanted].exec(inner)?.[1];
        return found === undefined ? undefined : decodeEntities(found);
      },
      text: () => xml.slice(end + 1, next < 0 ? undefined : next),
    });
    at = next;
  }
};
