import { cellText, isFilled } from "#functions/platform/pure/tables/cells.ts";
import { type Group, readGroup } from "#functions/platform/pure/tables/groups.ts";
import type { TableRow } from "#schemas/documents/table.ts";
import { convertLegacyFont } from "#schemas/values/legacy-fonts.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";

// These patterns match text without accents.
const anyYear = /(?<!\d)(?:19|20)\d\d(?!\d)/gu;
const namedYear = /\bnam:? ?\d{4}|^(?:(?:[ivx]+|[a-e]|\d{1,2}|kt|khen thuong)\W+)?\d{4}\W*$/u;
/** The year of a date or of a period's end is not the year of an award. */
const otherTime = /\b(?:ngay|thang|tu nam|den|truoc|sau nam|tro (?:di|ve)|giai doan|nhiem ky|qd|quyet dinh)\b/u;
const periodHeading = /^(?:\w{1,4}\W+)?(?:nam \d|(?:cac|nhung|truoc|tu) nam|giai doan|(?:chua|khong) ro nam)/u;
/** A heading that cites its decision stays in the year above it. */
const wholeDate = /(?<=\b(?:qd|quyet dinh)\b.*)\d{1,2}[/.-]\d{1,2}[/.-]\d{4}/gu;
const total = /^(?:tong|cong)\b/u;

/** A heading may have its numbering and a count in cells of their own. */
export const maxHeadingCells = 3;

const fold = (text: string): string => normaliseForSearch(convertLegacyFont(text.slice(0, 300)));

const listTexts = ({ cells }: TableRow): string[] => cells.filter(isFilled).map(cellText);

/** Returns the one year that a heading, a title or a sheet's name gives to the awards under it. */
export function readStatedYear(heading: string): string | undefined {
  const text = fold(heading);
  const [year, another] = text.match(anyYear) ?? [];
  return another === undefined && namedYear.test(text) && !otherTime.test(text) && !total.test(text) ? year : undefined;
}

/** Whether a row that names no award heads a year or a period, although it stands in the column of names. */
export const isPeriodHeading = (text: string): boolean =>
  readStatedYear(text) !== undefined || periodHeading.test(fold(text));

/** Returns the year of a whole sheet, unless its name and its titles disagree, as they do on a copied sheet. */
export function readSheetYear(sheetName: string, titleRows: readonly TableRow[]): string | undefined {
  const texts = [sheetName, ...titleRows.flatMap(listTexts)];
  const [year, another] = new Set(texts.flatMap((text) => readStatedYear(text) ?? []));
  return another === undefined ? year : undefined;
}

type YearInForce = { readonly year: string | undefined; readonly level?: Group["level"] | undefined };

/** Maps the number of each record's row to the year that the headings above it state, if they do. */
export function mapHeadingYears(
  bodyRows: readonly TableRow[],
  recordNumbers: ReadonlySet<number>,
  sheetYear: string | undefined,
): ReadonlyMap<number, string | undefined> {
  const years = new Map<number, string | undefined>();
  let inForce: YearInForce = { year: sheetYear };
  for (const row of bodyRows) {
    if (recordNumbers.has(row.number)) years.set(row.number, inForce.year);
    else inForce = passHeading(inForce, row);
  }
  return years;
}

/** A heading that a filter hides still counts. One that names a period, or is the year's sibling, ends that year. */
function passHeading(inForce: YearInForce, row: TableRow): YearInForce {
  const texts = listTexts(row);
  const heading = texts.join(" ");
  if (texts.length > maxHeadingCells || total.test(fold(heading))) return inForce;

  const level = readGroup(row.number, texts)?.level;
  const year = readStatedYear(heading);
  if (year !== undefined) return { year, level };

  const isSibling = level === inForce.level && (level === "roman" || level === "letter" || level === "digit");
  const withoutDates = fold(heading).replaceAll(wholeDate, "");
  const namesOtherTime = periodHeading.test(withoutDates) || withoutDates.match(anyYear) !== null;
  return isSibling || namesOtherTime ? { year: undefined } : inForce;
}
