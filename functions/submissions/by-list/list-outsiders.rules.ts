import type { NomineeKind } from "#schemas/catalogue/awards.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { namesCollective, readTitledName, splitPersonCell } from "../awardee-rows/person-cell.rules.ts";
import type { AskedRow } from "../awardee-rows/unit-questions.rules.ts";
import { beginsWithPost } from "../awardee-rows/workplaces.rules.ts";
import { outsiderMarks } from "./by-list.messages.ts";
import type { ListRow } from "./list-sheet.rules.ts";

const kindsByMark = new Map(
  (["individual", "collective"] as const).map((kind) => [normaliseForSearch(outsiderMarks[kind]), kind]),
);

/** Reads the cell of a row's unit, which may say that the nominee belongs to none in the registry. */
export const readOutsiderKind = (unitCell: string): NomineeKind | undefined =>
  kindsByMark.get(normaliseForSearch(unitCell));

/** Returns undefined for a row such as "Báo Gia Lai", whose shape does not tell. */
export function findPlainKind({ name, unit, position }: ListRow): NomineeKind | undefined {
  if (namesCollective(name)) return "collective";
  const person = splitPersonCell(name);
  const hasPost = [person.rest, unit, position].some(beginsWithPost);
  return hasPost || readTitledName(person.name).salutation ? "individual" : undefined;
}

/** Frees the unit's cell for the mark, and loses none of the row's text. */
export function markOutsider(asked: AskedRow<ListRow>, kind: NomineeKind): ListRow {
  const cells = kind === "individual" ? movePersonsUnit(asked.row) : moveCollectivesUnit(asked);
  return { ...asked.row, ...cells, unit: outsiderMarks[kind] };
}

type MovedCells = Pick<ListRow, "name" | "position">;

/** An employer follows the post. A post follows the name, so that the row is refused if its next cell may be a merit. */
function movePersonsUnit({ name, unit, position }: ListRow): MovedCells {
  if (position.includes(unit)) return { name, position };
  if (unit.includes(position)) return { name, position: unit };
  return beginsWithPost(unit) ? { name: `${name}, ${unit}`, position } : { name, position: `${position}, ${unit}` };
}

/** Its employer joins its name. Any other text in the post's cell stays, so that it is refused if it may be a merit. */
function moveCollectivesUnit({ row: { name, unit, position }, column }: AskedRow<ListRow>): MovedCells {
  const join = (...cells: string[]) => [name, ...cells.filter((cell) => !name.includes(cell))].join(", ");
  return column === "position" ? { name: join(position, unit), position: "" } : { name: join(unit), position };
}
