import type { NomineeKind } from "#schemas/catalogue/awards.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { namesCollective, readTitledName, splitPersonCell } from "../awardee-rows/person-cell.rules.ts";
import type { AskedRow } from "../awardee-rows/unit-questions.rules.ts";
import { isAddress } from "../awardee-rows/unit-spelling.rules.ts";
import { beginsWithPost } from "../awardee-rows/workplaces.rules.ts";
import { outsiderMarks } from "./commendation.messages.ts";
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

/** Frees the unit's cell for the mark. A person's employer joins her post, and a team's its name. */
export function markOutsider({ row, column }: AskedRow<ListRow>, kind: NomineeKind): ListRow {
  const { name, unit, position } = row;
  const workplace = [position, position.includes(unit) ? "" : unit].filter((text) => text !== "");
  if (kind === "individual") return { ...row, unit: outsiderMarks[kind], position: workplace.join(", ") };

  const employer = column === "name" || isAddress(row[column]) ? [] : [row[column]];
  // Any other text stays where it is, so that the row is refused if that may be its merit.
  const rest = column === "position" || isAddress(position) ? "" : position;
  return { ...row, name: [name, ...employer].join(", "), unit: outsiderMarks[kind], position: rest };
}
