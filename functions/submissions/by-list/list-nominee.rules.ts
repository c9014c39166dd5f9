import { isDitto } from "#functions/platform/pure/tables/dittos.ts";
import { type AwardCode, getAward, grantedAs } from "#schemas/catalogue/awards.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { normaliseUnitForMatch } from "#schemas/values/normalise-text.ts";
import { namesTeam } from "#schemas/values/person-name.ts";
import type { UnitFinder } from "../awardee-rows/find-units.rules.ts";
import {
  describesPerson,
  namesCollective,
  readTitledName,
  splitPersonCell,
} from "../awardee-rows/person-cell.rules.ts";
import { type Awardee, type AwardeeProblem, readAwardee } from "../awardee-rows/read-awardee.rules.ts";
import { isAddress } from "../awardee-rows/unit-spelling.rules.ts";
import { beginsWithPost } from "../awardee-rows/workplaces.rules.ts";
import { type byListMessages, maxLongNameChars, maxNameChars } from "./by-list.messages.ts";
import { withoutAnother } from "./list-namesakes.rules.ts";
import { readOutsiderKind } from "./list-outsiders.rules.ts";
import type { ListColumn, ListRow } from "./list-sheet.rules.ts";

type Problem = keyof (typeof byListMessages)["vi"]["problems"];
export type ColumnProblem = readonly [column: ListColumn, problem: Problem];

export type ListUnits = {
  readonly alliance: Pick<Organisation, "id">;
  readonly findUnits: UnitFinder;
  /** Defaults to the commendation. */
  readonly award?: AwardCode;
};

/** Reads a row's nominee. A person's name is judged later, because a stored one passes whatever its shape. */
export function readNominee(row: ListRow, units: ListUnits): Nominee | ColumnProblem {
  const nominee = readAnyNominee(row, units);
  const isOtherKind = "kind" in nominee && !getAward(units.award ?? "COMMENDATION").for.includes(nominee.kind);
  return isOtherKind ? ["name", `not-for-${nominee.kind}`] : nominee;
}

function readAnyNominee(row: ListRow, units: ListUnits): Nominee | ColumnProblem {
  const dittoColumn = findDittoColumn(row);
  if (dittoColumn) return [dittoColumn, "ditto"];

  const outsiderKind = readOutsiderKind(row.unit);
  if (outsiderKind === "individual") return readOutsidePerson(row, units);
  if (outsiderKind === "collective") return readOutsideCollective(row, units);

  const awardee = readKeepingBrackets(row, units.findUnits);
  if ("problem" in awardee) return [awardee.column, awardee.problem];
  return awardee.who === "individual" ? toPerson(awardee) : toCollective(row, awardee, units);
}

/** A ditto mark stays in a typed line, and in a sheet that has nothing directly above it. */
export const findDittoColumn = (row: ListRow): ListColumn | undefined =>
  (["name", "unit", "position"] as const).find((column) => isDitto(row[column]));

/** Beside a post, the brackets in "Hồ Tư (Thủ kho)" say which of two namesakes is meant. */
function readKeepingBrackets(row: ListRow, findUnits: UnitFinder): Awardee | AwardeeProblem {
  const read = (name: string) => readAwardee({ ...row, name }, findUnits, () => true);
  const [, before = "", brackets, after = ""] = /^([^\s(,;]+ [^(,;]+?) ?(\([^()]*\))(.*)$/u.exec(row.name) ?? [];
  const bare = brackets === undefined ? undefined : read(before + after);
  const hasPost = bare && "who" in bare && bare.who === "individual" && bare.posts.length > 0;
  return hasPost && splitPersonCell(before).rest === ""
    ? { ...bare, name: `${bare.name} ${brackets}` }
    : read(row.name);
}

function toPerson({ name, salutation, unit, posts }: Awardee): Nominee | ColumnProblem {
  if (name.length > maxNameChars) return ["name", "name-length"];

  const position = choosePost(posts);
  if (position === undefined) return ["position", "two-posts"];
  if (position === "" || position.length > maxNameChars) return ["position", "no-position"];
  return { kind: "individual", name, ...(salutation && { salutation }), position, organisationId: unit.id };
}

/** Cells may repeat the post or add a department. Of two that differ otherwise, one may be meant as the merit. */
function choosePost(texts: readonly string[]): string | undefined {
  const [post = "", ...others] = texts.filter((text) => !namesTeam(text)).toSorted((a, b) => b.length - a.length);
  const isRepeated = (text: string) => normaliseUnitForMatch(post).includes(normaliseUnitForMatch(text));
  if (!others.every(isRepeated)) return undefined;
  return [post, ...texts.filter((text) => !isRepeated(text))].filter((text) => text !== "").join(", ");
}

function toCollective(row: ListRow, awardee: Awardee, { award = "COMMENDATION" }: ListUnits): Nominee | ColumnProblem {
  const { who, name, unit, posts } = awardee;
  if (unit.kind === "provincial-alliance" && getAward(award).perCluster) return ["name", "members-only"];
  if (who === "collective" && unit.kind === "provincial-alliance" && award === "COMMENDATION")
    return ["name", "own-alliance"];
  if (name.length > maxLongNameChars) return ["name", "name-length"];
  // Beside a unit, any other text is its address. Beside a team, it may be meant as the merit.
  const hasPost = who === "team" ? posts.length > 0 : posts.some(beginsWithPost);
  if (hasPost) return [row.position === "" ? "unit" : "position", "collective-post"];
  return { kind: "collective", name, organisationId: unit.id };
}

/** Her post and employer are her mark, so that she is never taken for the alliance's officer of that name. */
function readOutsidePerson(row: ListRow, { alliance }: ListUnits): Nominee | ColumnProblem {
  const { name, rest } = splitPersonCell(withoutAnother(row.name));
  if (name === "" || name.length > maxNameChars) return ["name", "name-length"];
  if (namesCollective(name)) return ["name", "not-a-name"];
  // After a whole post, any other text may be meant as the merit.
  if (beginsWithPost(rest) && row.position !== "" && !describesPerson(row.position)) return ["position", "two-posts"];

  const position = [rest, row.position].filter((text) => text !== "").join(", ");
  if (position === "" || position.length > maxLongNameChars) return ["position", "no-position"];
  return { kind: "individual", ...readTitledName(name), position, namesake: position, organisationId: alliance.id };
}

function readOutsideCollective(
  { name, position }: ListRow,
  { alliance, findUnits, award = "COMMENDATION" }: ListUnits,
): Nominee | ColumnProblem {
  if (name === "") return ["name", "no-name"];
  // It is filed under the alliance, whose own flag of the year it would become.
  if (getAward(grantedAs(award)).perCluster) return ["name", "members-only"];
  if (findUnits(name).length > 0) return ["name", "not-an-outsider"];
  if (position !== "" && !isAddress(position)) return ["position", "collective-post"];

  // Its place may be all that says which "Hội Nông dân" is meant.
  const fullName = name.includes(position) ? name : `${name}, ${position}`;
  if (fullName.length > maxLongNameChars) return ["name", "name-length"];
  return { kind: "collective", name: fullName, organisationId: alliance.id };
}
