import type { UnitFinder } from "#functions/nominations/awardee-rows/find-units.rules.ts";
import { readAwardee } from "#functions/nominations/awardee-rows/read-awardee.rules.ts";
import {
  beginsLikeBody,
  beginsLikeUnit,
  beginsWithPost,
} from "#functions/nominations/awardee-rows/workplaces.rules.ts";
import { hasVisibleText, Line } from "#schemas/primitives.ts";
import { maxSubmissionEntries } from "#schemas/submissions/province-submission.ts";
import { readOutsiderKind } from "./list-outsiders.rules.ts";
import { type ListColumn, type ListRow, nameByUnit, withoutEndMark } from "./list-sheet.rules.ts";

type Cells = Readonly<Record<ListColumn, string>>;

const listMarker = /^\s*(?:\d{1,3}[.)]\s|\d{1,3}\t|[-+•]\s)/u;
const objectionMark = /^\[([^\]]*)\] ?/u;

/**
 * Parses lines whose parts are separated by semicolons, or by tabs if they were pasted from a spreadsheet. Returns
 * undefined, without parsing any line, if there are too many.
 */
export function parseListLines(
  text: string,
  findUnits: UnitFinder,
  nameLine: (number: number) => string,
): ListRow[] | undefined {
  const lines: { readonly line: string; readonly number: number }[] = [];
  for (const [index, line] of text.split(/\r\n?|\n/u).entries()) {
    if (!hasVisibleText(line.replace(listMarker, "").replaceAll(";", ""))) continue;
    if (lines.length === maxSubmissionEntries) return undefined;
    lines.push({ line, number: index + 1 });
  }
  return lines.map(({ line, number }) => {
    const [mark = "", objection] = objectionMark.exec(line) ?? [];
    return nameByUnit({ ...parseLine(line.slice(mark.length), findUnits), objection, at: () => nameLine(number) });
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
export function formatListLines(rows: readonly ListRow[], findUnits: UnitFinder): string {
  const formatMark = ({ objection }: ListRow) => (objection === undefined ? "" : `[${objection}] `);
  return rows.map((row) => formatMark(row) + formatLine(row, findUnits)).join("\n");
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
