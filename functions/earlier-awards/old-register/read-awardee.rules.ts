import {
  createUnitFinder,
  splitPosition,
  type UnitFinder,
} from "#functions/nominations/commendation/check-list.rules.ts";
import type { WrittenAward } from "#schemas/earlier-awards/award-list.ts";
import { Line } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { listFormerNames } from "#schemas/rules/registry/replaced-facts.rules.ts";
import { findUnitKind } from "#schemas/rules/wording/unit-kinds.rules.ts";
import { holdsOnlyName, namesTeam, readPersonName } from "#schemas/values/person-name.ts";
import { abbreviateUnitName, dropUnitRemark } from "./unit-spelling.rules.ts";

export type AwardeeProblem = "ambiguous-unit" | "no-name" | "no-unit" | "not-a-name" | "two-units" | "unknown-unit";

/** `who` has the values of the form for one entry. */
export type Awardee = {
  readonly who: "collective" | "individual" | "team";
  readonly name: string;
  readonly unit: Organisation;
};

type AwardeeCells = Pick<WrittenAward, "name" | "position" | "unit">;

/** In its own register, an alliance leaves out the name of its province. */
const ownAllianceNames = [
  "Liên minh HTX tỉnh",
  "Liên minh HTX thành phố",
  "Cơ quan Liên minh HTX",
  "Cơ quan Liên minh HTX tỉnh",
];

/** Finds a province's units, also under the names that they had when an old award was granted. */
export function createRegisterUnitFinder(alliance: Organisation, units: readonly Organisation[]): UnitFinder {
  const byId = new Map([...units, alliance].map((unit) => [unit.id, unit]));
  const listNames = (unit: Organisation) => [
    unit.name,
    ...listFormerNames(unit),
    ...(unit.id === alliance.id ? [...ownAllianceNames, `Cơ quan ${unit.name}`] : []),
  ];
  const named = [...byId.values()].flatMap((unit) => listNames(unit).map((name) => ({ ...unit, name })));
  const findAsWritten = createUnitFinder(named);
  const findAbbreviated = createUnitFinder(named.map((unit) => ({ ...unit, name: abbreviateUnitName(unit.name) })));

  const find: UnitFinder = (text) => {
    const exact = findAsWritten(text);
    if (exact.length > 0) return exact;
    // An address may be what tells two registered names apart.
    const abbreviated = findAbbreviated(abbreviateUnitName(text));
    return abbreviated.length > 0 ? abbreviated : findAbbreviated(abbreviateUnitName(dropUnitRemark(text)));
  };
  return (text) => [...new Set(find(text).map(({ id }) => id))].flatMap((id) => byId.get(id) ?? []);
}

const collectiveLead = /^tập thể:? /iu;

/** Reads who was awarded. A row that names a unit is that unit's, and any other needs the unit of its team or person. */
export function readAwardee(cells: AwardeeCells, findUnits: UnitFinder): Awardee | AwardeeProblem {
  const name = Line.parse(cells.name);
  // Its unit may be that of the person in the row above.
  if (name === "") return "no-name";

  const bareName = name.replace(collectiveLead, "");
  const [named, namedToo] = findUnits(bareName);
  const workplaces = [cells.unit, cells.position].map((text) => findUnitsAtEnd(text, findUnits));
  if (namedToo) return "ambiguous-unit";
  if (named)
    return workplaces.flat().every(({ id }) => id === named.id)
      ? { who: "collective", name: named.name, unit: named }
      : "two-units";

  // A cooperative that is written without "HTX" must not become a person.
  const isUnitName = findUnitKind(bareName) !== undefined || findUnits(`HTX ${bareName}`).length > 0;
  if (isUnitName) return "unknown-unit";

  return readMember(cells, workplaces, findUnits);
}

/** Reads a team or a person, whose own cell may go on with a post and a unit. */
function readMember(
  cells: AwardeeCells,
  workplaces: readonly (readonly Organisation[])[],
  findUnits: UnitFinder,
): Awardee | AwardeeProblem {
  const written = Line.parse(cells.name);
  const inName = splitPosition(withoutEndMarks(written), findUnits);
  const byCell = [...workplaces, inName ? findUnits(inName.unit) : []];
  const [unit, another] = new Set(byCell.flat());
  if (!unit) return cells.unit !== "" || mentionsUnit(`${written} ${cells.position}`) ? "unknown-unit" : "no-unit";
  if (another) return byCell.some(({ length }) => length > 1) ? "ambiguous-unit" : "two-units";
  if (cells.unit !== "" && findUnitsAtEnd(cells.unit, findUnits).length === 0 && !inName) return "unknown-unit";

  const beforeUnit = inName?.position ?? written;
  if (namesTeam(beforeUnit) || /^văn phòng$/iu.test(beforeUnit)) return { who: "team", name: beforeUnit, unit };

  const name = cutBeforePost(cells.name) ?? (inName ? undefined : cells.name);
  return name !== undefined && holdsOnlyName(name) && Line.parse(name).includes(" ")
    ? { who: "individual", name: readPersonName(name, { hasTitle: /^ông:? \S+ \S+ \S/iu.test(name) }).name, unit }
    : "not-a-name";
}

const mentionsUnit = (text: string): boolean =>
  text.split(" ").some((_, index, words) => findUnitKind(words.slice(index).join(" ")) !== undefined);

/** A post and its unit may stand in brackets, or end with a full stop. */
const withoutEndMarks = (text: string): string =>
  text.replace(/(?<=\((?:[^()]* )?(?:HTX|xã|Quỹ|QTD)[^()]*)\)$|\.$/u, "");

function findUnitsAtEnd(text: string, findUnits: UnitFinder): readonly Organisation[] {
  const ending = splitPosition(withoutEndMarks(text), findUnits)?.unit;
  return ending === undefined ? [] : findUnits(ending);
}

const postLead =
  /^(?:(?:nguyên|phó|tổng) )*(?:giám đốc|p?gđ|p?ct|chủ (?:tịch|nhiệm)|kế toán|kiểm soát|thủ (?:quỹ|kho)|trưởng|(?:thành|xã|ủy|uỷ|nhân|chuyên) viên|cán bộ)(?!\p{L})/iu;

/** Returns the name in `Lê Văn An - Giám đốc HTX Ao Sen`, if a post or the unit follows it, and no second person. */
function cutBeforePost(cell: string): string | undefined {
  const [name, ...rest] = cell
    .normalize("NFC")
    .split(/\s*[,;(\r\n]\s*|\s[-–]\s?|[-–]\s/u)
    .filter((part) => part !== "");
  const isPostOrUnit = (part: string) => postLead.test(part) || findUnitKind(part) !== undefined;
  return rest.length > 0 && rest.every(isPostOrUnit) ? name : undefined;
}
