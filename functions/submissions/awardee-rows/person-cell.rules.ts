import { Line } from "#schemas/primitives.ts";
import { withoutStaffWords } from "#schemas/rules/team-name.rules.ts";
import { holdsOnlyName, namesTeam, type PersonName, readPersonName } from "#schemas/values/person-name.ts";
import { isAddress } from "./unit-spelling.rules.ts";
import { beginsLikeBody, beginsLikeUnit, beginsWithPost } from "./workplaces.rules.ts";

/** Phòng and Ban are also family names, but a person's last word has a capital. */
const department = /^(?:Phòng|Ban) (?:Văn (?:hóa|hoá)|(?![Vv]ăn |[Tt]hị )\S+ \p{Ll})/u;

/** Whether a name's cell plainly holds no person. */
export function namesCollective(cell: string): boolean {
  const text = `${Line.parse(cell)} `;
  return (
    namesTeam(text) ||
    department.test(text) ||
    beginsLikeUnit(text) ||
    beginsLikeBody(text) ||
    withoutStaffWords(text) !== text
  );
}

/** Puts a name's cell on one line. A line break may be all that parts a name from its post, or from a second name. */
export function joinNameLines(cell: string): string {
  if (namesCollective(cell) || holdsOnlyName(cell)) return Line.parse(cell);
  const lines = cell.split(/[\r\n]+/u).map((line) => Line.parse(line));
  return lines
    .filter((line) => line !== "")
    .join("\n")
    .replaceAll(/(?<=[,;–-])\n|\n(?=[(–-])/gu, " ")
    .replaceAll("\n", ", ");
}

const separator = /\s*[,;(]\s*|\s[-–]\s?|[-–]\s/u;

/** Whether a text is a post, an employer or an address. */
export const describesPerson = (part: string): boolean =>
  beginsWithPost(part) || beginsLikeUnit(part) || beginsLikeBody(part) || namesTeam(part) || isAddress(part);

/** Splits `Lê Văn An - Giám đốc HTX Ao Sen` after the name, if a post or the unit follows it, and no second person. */
export function splitPersonCell(cell: string): { readonly name: string; readonly rest: string } {
  const [name = "", ...parts] = cell.split(separator).filter((part) => part !== "");
  if (parts.length === 0 || !parts.every(describesPerson)) return { name: cell, rest: "" };

  const rest = cell.slice(cell.indexOf(name) + name.length).replace(/^[\s,;–-]+/u, "");
  return { name, rest: rest.replace(/^\(([^()]*)\)/u, "$1").trim() };
}

/** Reads a name with its title. Few names have four words, so "Ông" before three more is a form of address. */
export function readTitledName(name: string): PersonName {
  return readPersonName(name, { hasTitle: /^ông:? [^\s(]+ [^\s(]+ [^\s(]/iu.test(name) });
}

/**
 * "Ông Ksor Nham" is a whole name, or a title and a name. If all the list's other people have a title, it is one, and
 * gets the colon that says so.
 */
export function markTitles<Row extends { readonly name: string }>(rows: readonly Row[]): Row[] {
  const readName = (row: Row) => splitPersonCell(joinNameLines(row.name)).name;
  const people = rows.filter((row) => row.name !== "" && !namesCollective(row.name));
  const isDoubtful = (row: Row) => /^ông /iu.test(row.name) && !readTitledName(readName(row)).salutation;
  const others = people.filter((row) => !isDoubtful(row)).map(readName);
  // A title from a column of its own has a colon, and says nothing about how the names are written.
  const areTitled = others.length > 0 && others.every((name) => /^(?:ông|bà|anh|chị|đồng chí|đ\/c) /iu.test(name));

  return rows.map((row) => {
    const isTitle = areTitled && isDoubtful(row) && readPersonName(readName(row), { hasTitle: true }).salutation;
    return isTitle ? { ...row, name: row.name.replace(" ", ": ") } : row;
  });
}
