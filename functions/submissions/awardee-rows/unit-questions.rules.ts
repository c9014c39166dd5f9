import type { Organisation } from "#schemas/registry/registry.ts";
import { hasTeamWord } from "#schemas/rules/team-name.rules.ts";
import { normaliseForMatch } from "#schemas/values/normalise-text.ts";
import { createNearestFinder, type UnitFinder } from "./find-units.rules.ts";
import { joinNameLines, splitPersonCell } from "./person-cell.rules.ts";
import { type AwardeeCells, type AwardeeColumn, readAwardee } from "./read-awardee.rules.ts";
import { abbreviateUnitName, isAddress } from "./unit-spelling.rules.ts";
import { beginsLikeUnit, readWorkplaces } from "./workplaces.rules.ts";

/** A row whose unit is unknown or ambiguous. */
export type AskedRow<Row> = {
  readonly row: Row;
  readonly column: AwardeeColumn;
  /** The words that an answer replaces. */
  readonly name: string;
};

/** Asks once which unit a name means, for all the rows that have it. */
export type UnitQuestion<Row> = {
  readonly field: string;
  readonly name: string;
  /** Set if the rows give this name several addresses, each of which has its own question. */
  readonly address: string;
  readonly asked: readonly AskedRow<Row>[];
  readonly choices: readonly Organisation[];
  readonly answer: string | undefined;
};

export type QuestionContext = {
  readonly units: readonly Organisation[];
  readonly findUnits: UnitFinder;
  readonly answers: URLSearchParams;
  readonly sha256: (text: string) => string;
};

export function listUnitQuestions<Row extends AwardeeCells>(
  rows: readonly Row[],
  { units, findUnits, answers, sha256 }: QuestionContext,
): UnitQuestion<Row>[] {
  const unclear = rows.flatMap((row) => findUnclearName(row, findUnits) ?? []);
  if (unclear.length === 0) return [];

  const findNearest = createNearestFinder(units);
  const listChoices = (name: string) => {
    if (findUnits(name).length > 1) return findUnits(name);
    return namesMoreThanUnit(name) ? [] : findNearest(name, { needsAllWords: !beginsLikeUnit(name) });
  };

  const byName = Map.groupBy(unclear, ({ name }) => abbreviateUnitName(name));
  return [...byName].flatMap(([key, group]) =>
    splitByAddress(group).map(({ address, asked }) => {
      const name = asked[0]?.name ?? key;
      const field = `unit-${sha256(`${key}; ${normaliseForMatch(address)}`).slice(0, 12)}`;
      return { field, name, address, asked, choices: listChoices(name), answer: answers.get(field) ?? undefined };
    }),
  );
}

/** The name in "Giám đốc Suối Mơ", which begins like no unit's. */
const closingName = /(?<=^|[\s,])\p{Lu}\p{Ll}*(?: \p{Lu}[\p{Ll}'’]*)+$/u;

function findUnclearName<Row extends AwardeeCells>(row: Row, findUnits: UnitFinder): AskedRow<Row> | undefined {
  const read = readAwardee(row, findUnits);
  if ("who" in read) return undefined;
  if (read.unitName !== undefined) return { row, column: read.column, name: read.unitName };
  if (read.problem !== "no-unit") return undefined;

  const name = joinNameLines(row.name);
  const cells = { unit: row.unit, position: row.position, name: splitPersonCell(name).rest };
  const columns = (["unit", "position", "name"] as const).filter((column) => cells[column] !== "");
  if (columns.every((column) => isAddress(cells[column]))) return { row, column: "name", name };

  const closing = columns.map((column) => ({ row, column, name: readClosingName(cells[column]) }));
  return closing.find((one) => one.name !== "");
}

/** "Công chức xã Tân Phú" ends with a place, and must not be offered the cooperative of that name. */
function readClosingName(cell: string): string {
  const name = closingName.exec(cell)?.[0] ?? "";
  const rank = cell.slice(0, -name.length).trim().split(" ").at(-1);
  return isAddress(cell) || isAddress(`${rank} ${name}`) ? cell : name;
}

/** A unit in its place would take the award of a team or an outside body, or of a second unit. */
const namesMoreThanUnit = (name: string): boolean =>
  hasTeamWord(name, [name]) ||
  name
    .split(/[,;&] | và /u)
    .slice(1)
    .some(beginsLikeUnit);

/** Two communes may each have a "HTX Đồng Phú". */
function splitByAddress<Row extends AwardeeCells>(group: readonly AskedRow<Row>[]) {
  const readAddress = ({ row }: AskedRow<Row>) => [row.unit, row.position].find(isAddress) ?? "";
  const byAddress = Map.groupBy(group, (one) => normaliseForMatch(readAddress(one)));
  if ([...byAddress.keys()].filter((key) => key !== "").length < 2) return [{ address: "", asked: group }];
  return [...byAddress.values()].map((asked) => ({ address: asked.map(readAddress)[0] ?? "", asked }));
}

/** Returns the rows for which a unit was chosen, each with that unit in place of the name that was asked about. */
export function mapAnsweredRows<Row extends AwardeeCells>(
  questions: readonly UnitQuestion<Row>[],
  findUnits: UnitFinder,
): ReadonlyMap<Row, Row> {
  return new Map(
    questions.flatMap(({ choices, asked, answer }) => {
      const unit = choices.find(({ id }) => toUnitAnswer(id) === answer);
      if (!unit) return [];
      // Two units may have one name, and a name may hold a post or a separator of a list's line.
      const isClear = findUnits(unit.name).length === 1 && readWorkplaces(`- ${unit.name}`, findUnits).length === 1;
      const text = isClear && !unit.name.includes(";") ? unit.name : unit.id;
      return asked.map((one) => [one.row, replaceName(one, text)] as const);
    }),
  );
}

/** The prefix keeps a unit's id apart from a question's other answers. */
export const toUnitAnswer = (id: string): string => `unit:${id}`;

/** Replaces the name where it was asked about, and where another cell repeats it. */
function replaceName<Row extends AwardeeCells>({ row, column, name }: AskedRow<Row>, text: string): Row {
  const cells = { name: joinNameLines(row.name), unit: row.unit, position: row.position };
  const replaceIn = (other: AwardeeColumn) => {
    const cell = cells[other];
    const start = cell.lastIndexOf(name);
    // A name without its kind may also be a person's or a place's.
    const isMeant = other === column || (beginsLikeUnit(name) && cell.endsWith(name));
    return start >= 0 && isMeant ? cell.slice(0, start) + text + cell.slice(start + name.length) : cell;
  };
  return { ...row, name: replaceIn("name"), unit: replaceIn("unit"), position: replaceIn("position") };
}
