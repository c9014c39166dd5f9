import { Line, type Salutation } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { hasTeamWord, isTeamName, withoutStaffWords } from "#schemas/rules/team-name.rules.ts";
import { holdsOnlyName } from "#schemas/values/person-name.ts";
import type { UnitFinder } from "./find-units.rules.ts";
import { joinNameLines, namesCollective, readTitledName, splitPersonCell } from "./person-cell.rules.ts";
import { isAddress } from "./unit-spelling.rules.ts";
import {
  beginsLikeBody,
  beginsLikeUnit,
  beginsWithPost,
  type Mention,
  readWorkplace,
  readWorkplaces,
  type Workplace,
} from "./workplaces.rules.ts";

export type AwardeeColumn = "name" | "position" | "unit";
export type AwardeeCells = Readonly<Record<AwardeeColumn, string>>;

/** `who` has the values of the form for one entry. */
export type Awardee = {
  readonly who: "collective" | "individual" | "team";
  readonly name: string;
  readonly salutation?: Salutation;
  readonly unit: Organisation;
  /** What each cell says besides the name, the unit and an address. For a person, that is her post. */
  readonly posts: readonly string[];
};

export type AwardeeProblem = {
  readonly problem: "ambiguous-unit" | "no-name" | "no-unit" | "not-a-name" | "two-units" | "unknown-unit";
  readonly column: AwardeeColumn;
  /** The words of that column that should name one unit. */
  readonly unitName?: string;
};

type Cell = { readonly column: AwardeeColumn; readonly workplaces: readonly Workplace[] };
type PlacedMention = Mention & { readonly column: AwardeeColumn };

/** Whether a text is one person's whole name. */
const isFullName = (name: string): boolean => holdsOnlyName(name) && Line.parse(name).includes(" ");

const oneOfStaff = /^(?:cán bộ|(?:thành|xã|nhân) viên|công (?:nhân|chức)|viên chức|người lao động)$/iu;

/** What may be left of a name that means the unit beside it, after its words for the staff. */
const wholeUnit = /^(?:(?:toàn |cả )?(?:htx|hợp tác xã|đơn vị)|nhân dân(?: và cán bộ)?|cb[\s,&-]*(?:tv|xv|nlđ))?$/iu;

/** A household is neither a person nor a unit. */
const nobody = /^(?:cá nhân$|(?:hộ|gia đình) )/iu;

/**
 * Reads who is awarded in a row of an office's list. A row that names a unit is that unit's, and any other needs the
 * unit of its team or person.
 */
export function readAwardee(
  cells: AwardeeCells,
  findUnits: UnitFinder,
  isName: (name: string) => boolean = isFullName,
): Awardee | AwardeeProblem {
  const name = joinNameLines(cells.name);
  // Its unit may be that of the person in the row above.
  if (name === "") return { problem: "no-name", column: "name" };

  const bareName = withoutStaffWords(`${name} `).trim();
  const staffWords = name.slice(0, name.length - bareName.length).trim();
  // "Thành viên HTX Ao Sen" may be one member whose name is missing.
  if (oneOfStaff.test(staffWords) || nobody.test(name)) return { problem: "not-a-name", column: "name" };

  const others = (["unit", "position"] as const).map((column) => readCell(column, cells[column], findUnits));
  if (wholeUnit.test(bareName)) return readStaff(others);

  const teamFirst = putTeamFirst(bareName, findUnits);
  if (teamFirst !== undefined) return readTeam(teamFirst, others, findUnits);

  const unitName = findUnits(name).length > 0 ? name : bareName;
  const units = findUnits(unitName);
  if (units.length > 0 || beginsLikeUnit(bareName)) return readUnit({ column: "name", name: unitName, units }, others);

  const awardee = namesCollective(name) ? readTeam(name, others, findUnits) : readPerson(name, others, findUnits);
  if (isShortUnitName(bareName, awardee, findUnits)) return { problem: "unknown-unit", column: "name", unitName };
  const isMisshapen = "who" in awardee && awardee.who === "individual" && !isName(splitPersonCell(name).name);
  return isMisshapen ? { problem: "not-a-name", column: "name" } : awardee;
}

/** Turns "HTX Ao Sen - Tổ đóng gói" round. In "HTX Ao Sen, tổ 5", the end may be an address. */
function putTeamFirst(name: string, findUnits: UnitFinder): string | undefined {
  const [, unit = "", team = ""] = /^(.+)(?:,| [-–]) (.+)$/u.exec(name) ?? [];
  const isUnitAndTeam = beginsLikeUnit(unit) && hasTeamWord(name, [unit]) && hasTeamWord(team, [unit]);
  return isUnitAndTeam && findUnits(name).length === 0 ? `${team}, ${unit}` : undefined;
}

function readCell(column: AwardeeColumn, text: string, findUnits: UnitFinder): Cell {
  const workplaces = readWorkplaces(text, findUnits);
  const isOnlyAddress = isAddress(text) && !workplaces.some(({ mention }) => mention);
  return { column, workplaces: isOnlyAddress ? [] : workplaces };
}

/** A cooperative that is written without "HTX" must not become a person or a team. A person has a post. */
function isShortUnitName(name: string, awardee: Awardee | AwardeeProblem, findUnits: UnitFinder): boolean {
  if (!("who" in awardee)) return awardee.problem === "no-unit" && findUnits(`HTX ${name}`).length > 0;
  if (awardee.who === "individual" && awardee.posts.length > 0) return false;
  return findUnits(`HTX ${name}`).length > 0 || !isTeamName(name, [awardee.unit.name]);
}

/** "Cán bộ và thành viên" or "Tập thể" beside a unit is that unit. */
function readStaff(cells: readonly Cell[]): Awardee | AwardeeProblem {
  const unit = chooseEmployer(cells);
  return "problem" in unit ? unit : { who: "collective", name: unit.name, unit, posts: listPosts(cells, unit) };
}

function readUnit(named: PlacedMention, cells: readonly Cell[]): Awardee | AwardeeProblem {
  const unit = chooseUnit(named);
  if ("problem" in unit) return unit;

  // A list may give the alliance as what a unit belongs to.
  const other = listMentions(cells).find(
    (one) => one.units.length > 0 && !isAlliance(one) && !one.units.includes(unit),
  );
  if (other) return { problem: "two-units", column: other.column };
  return { who: "collective", name: unit.name, unit, posts: listPosts(cells, unit) };
}

/** Reads a team, whose own cell may go on with its unit. */
function readTeam(cell: string, others: readonly Cell[], findUnits: UnitFinder): Awardee | AwardeeProblem {
  const own = readWorkplace(cell, findUnits);
  if (own.mention && own.post === "") return { problem: "unknown-unit", column: "name", unitName: cell };

  const unit = chooseEmployer([...others, { column: "name", workplaces: [own] }]);
  if ("problem" in unit) return unit;
  return { who: "team", name: withoutUnit(own, unit), unit, posts: listPosts(others, unit) };
}

/** Reads a person, whose own cell may go on with a post and a unit. */
function readPerson(cell: string, others: readonly Cell[], findUnits: UnitFinder): Awardee | AwardeeProblem {
  const { name, rest } = splitPersonCell(cell);
  const cells = [...others, readCell("name", rest, findUnits)];
  const unit = chooseEmployer(cells);
  if (!("problem" in unit)) return { who: "individual", ...readTitledName(name), unit, posts: listPosts(cells, unit) };

  const hidesUnit = unit.problem === "no-unit" && readWorkplace(name, findUnits).mention !== undefined;
  return hidesUnit ? { problem: "not-a-name", column: "name" } : unit;
}

const listMentions = (cells: readonly Cell[]): PlacedMention[] =>
  cells.flatMap(({ column, workplaces }) =>
    workplaces.flatMap(({ mention }) => (mention ? { ...mention, column } : [])),
  );

const isAlliance = ({ units }: Mention): boolean =>
  units.length > 0 && units.every(({ kind }) => kind === "provincial-alliance");

/** The unit's own cell wins. Elsewhere, a seat on the alliance's board is a second post of somebody else's officer. */
function chooseEmployer(cells: readonly Cell[]): Organisation | AwardeeProblem {
  const mentions = listMentions(cells);
  const inOwnCell = mentions.filter(({ column }) => column === "unit");
  const [main] = (inOwnCell.length > 0 ? inOwnCell : mentions).toSorted((a, b) => rankMention(a) - rankMention(b));

  const unread = cells.find(({ column }) => column === "unit")?.workplaces.find(({ post }) => !beginsWithPost(post));
  if (unread && inOwnCell.length === 0 && !(main?.column === "name" && main.units.length > 0))
    return { problem: "unknown-unit", column: "unit", unitName: unread.written };
  if (!main) return { problem: "no-unit", column: "name" };

  const unit = chooseUnit(main);
  if ("problem" in unit) return unit;
  const other = mentions.find((one) => one.units.length > 0 && !one.units.includes(unit) && !isAlliance(one));
  return other ? { problem: "two-units", column: other.column } : unit;
}

function rankMention(mention: Mention): number {
  if (isAlliance(mention)) return 2;
  return mention.units.length === 0 && beginsLikeBody(mention.name) ? 1 : 0;
}

function chooseUnit({ column, name, units: [unit, another] }: PlacedMention): Organisation | AwardeeProblem {
  return unit && !another ? unit : { problem: unit ? "ambiguous-unit" : "unknown-unit", column, unitName: name };
}

const withoutUnit = ({ written, post, mention }: Workplace, unit: Organisation): string =>
  mention === undefined || mention.units.includes(unit) ? post : written;

const listPosts = (cells: readonly Cell[], unit: Organisation): string[] =>
  cells
    .map(({ workplaces }) => workplaces.map((one) => withoutUnit(one, unit)).filter((post) => post !== ""))
    .filter((posts) => posts.length > 0)
    .map((posts) => posts.join(", ").replaceAll(", kiêm ", " kiêm "));
