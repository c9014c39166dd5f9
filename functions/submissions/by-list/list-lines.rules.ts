import { maxCellChars } from "#schemas/documents/table.ts";
import { hasVisibleText, Line } from "#schemas/primitives.ts";
import { maxSubmissionEntries } from "#schemas/submissions/province-submission.ts";
import type { UnitFinder } from "../awardee-rows/find-units.rules.ts";
import { readAwardee } from "../awardee-rows/read-awardee.rules.ts";
import { beginsLikeBody, beginsLikeUnit, beginsWithPost } from "../awardee-rows/workplaces.rules.ts";
import { readOutsiderKind } from "./list-outsiders.rules.ts";
import { type ListColumn, type ListRow, nameByUnit, withoutEndMark } from "./list-sheet.rules.ts";

type Cells = Readonly<Record<ListColumn, string>>;

const listMarker = /^\s*(?:\d{1,3}[.)]\s|\d{1,3}\t|[-+•]\s)/u;
const remarkMark = /^ *\[([^\]]*)\] ?/u;

export const splitLines = (text: string): string[] => text.split(/\r\n?|\n/u);

/** Takes a sheet's remark, in square brackets, from the start of a line. A footnote fills a line of its own. */
export function readMarkedLine(line: string): { readonly remark: string | undefined; readonly rest: string } {
  const [mark = "", remark] = remarkMark.exec(line) ?? [];
  const rest = line.slice(mark.length);
  return { remark, rest: hasVisibleText(rest.replace(listMarker, "").replaceAll(";", "")) ? rest : "" };
}

type Excess = { readonly limit: "too-many" } | { readonly limit: "long-line"; readonly line: number };

/** Checks a list's size without parsing any line, which is slow. A line may be as long as a sheet's cell. */
export function findExcess(text: string): Excess | undefined {
  const counts = { names: 0, footnotes: 0 };
  for (const [index, line] of splitLines(text).entries()) {
    if (line.length > maxCellChars) return { limit: "long-line", line: index + 1 };
    const { remark, rest } = readMarkedLine(line);
    if (rest !== "") counts.names += 1;
    else if (remark !== undefined) counts.footnotes += 1;
    if (Math.max(counts.names, counts.footnotes) > maxSubmissionEntries) return { limit: "too-many" };
  }
  return undefined;
}

/** Parses lines whose parts are separated by semicolons, or by tabs if they were pasted from a spreadsheet. */
export function parseListLines(text: string, findUnits: UnitFinder, nameLine: (number: number) => string): ListRow[] {
  return splitLines(text).flatMap((line, index) => {
    const { remark, rest } = readMarkedLine(line);
    return rest === "" ? [] : nameByUnit({ ...parseLine(rest, findUnits), remark, at: () => nameLine(index + 1) });
  });
}

export function parseFootnotes(text: string): string[] {
  return splitLines(text).flatMap((line) => {
    const { remark, rest } = readMarkedLine(line);
    return rest === "" ? (remark ?? []) : [];
  });
}

/** A line ends with its merit, which may contain semicolons. */
function parseLine(line: string, findUnits: UnitFinder): Cells {
  const isPasted = line.includes("\t");
  const parts = line.replace(listMarker, "").split(isPasted ? "\t" : ";");
  const opening = parts.slice(0, 3).map((part) => withoutEndMark(Line.parse(part)));
  const hasAllColumns = parts.length > 3 && (isPasted || opening.includes(""));
  const count = hasAllColumns ? opening.length : countCellsBeforeMerit(opening, findUnits);

  const [name = "", unit = "", position = ""] = opening.slice(0, count);
  const merits = parts.slice(count).filter(hasVisibleText);
  return { name, unit, position, merit: Line.parse(merits.map((part) => part.trim()).join("; ")) };
}

/** A name that needs no other cell is followed by its merit. */
function countCellsBeforeMerit([name = "", second = "", third = ""]: readonly string[], findUnits: UnitFinder): number {
  const outsiderKind = readOutsiderKind(second);
  if (outsiderKind) return outsiderKind === "collective" ? 2 : 3;

  const alone = readAwardee({ name, unit: "", position: "" }, findUnits, () => true);
  const isUnit = "who" in alone ? alone.who === "collective" : beginsLikeUnit(name);
  // Only a registered name counts here, because merits begin with "HTX dẫn đầu" too.
  if (findUnits(second).length > 0) return isUnit ? 2 : 3;
  if (isUnit || "who" in alone || alone.unitName !== undefined) return 1;

  const isWorkplace = [beginsLikeUnit, beginsLikeBody, beginsWithPost].some((begins) => begins(second));
  return isWorkplace || third !== "" ? 3 : 1;
}

/** Writes each row as the shortest line that is read as the same cells, so that an address never becomes a merit. */
export function formatListLines(
  rows: readonly ListRow[],
  findUnits: UnitFinder,
  footnotes: readonly string[] = [],
): string {
  const formatMark = ({ remark }: ListRow) => (remark === undefined ? "" : `[${remark}] `);
  const lines = rows.map((row) => formatMark(row) + formatLine(row, findUnits));
  return [...lines, ...footnotes.map((footnote) => `[${footnote}]`)].join("\n");
}

function formatLine(row: ListRow, findUnits: UnitFinder): string {
  const [name = "", unit = "", position = ""] = [row.name, row.unit, row.position].map((cell) =>
    cell.replaceAll(";", ","),
  );
  const { merit } = row;
  const allCells = [name, unit, position, merit];
  const filled = allCells.filter((cell) => cell !== "");
  const forms = [filled, allCells.slice(0, allCells.findLastIndex((cell) => cell !== "") + 1), allCells];

  const isFaithful = (line: string) => {
    const read = parseLine(line, findUnits);
    return read.name === name && read.unit === unit && read.position === position;
  };
  return forms.map((cells) => cells.join("; ")).find(isFaithful) ?? allCells.join("\t");
}
