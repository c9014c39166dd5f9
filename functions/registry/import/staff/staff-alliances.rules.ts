import { type Group, namesDepartment, stripGroupNumber } from "#functions/platform/pure/tables/groups.ts";
import type { SheetDataRow } from "#functions/platform/pure/tables/rows-by-header.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { listFormerNames } from "#schemas/rules/registry/replaced-facts.rules.ts";
import { normaliseProvince, normaliseUnitName, toSearchWords } from "#schemas/values/normalise-text.ts";
import { parseStaffRoles } from "./staff-roles.rules.ts";
import type { StaffColumn } from "./staff-table.rules.ts";

export type Heading = Pick<Group, "row" | "text">;

/** Alliances by the `allianceKey` of each of their names. */
export type AlliancesByName = ReadonlyMap<string, Organisation>;

const postWords = new Set(
  toSearchWords(
    "danh sách các đồng chí ông bà và khác: ủy viên, thành viên, phó chủ tịch, kiêm thư ký, thường trực Hội đồng Thi đua Khen thưởng TĐKT",
  ),
);

/** Every word must fit, as in "Các ủy viên", because any other may be a province's name. */
export const namesOnlyPosts = (heading: string): boolean => toSearchWords(heading).every((word) => postWords.has(word));

/** Returns the lower of the row's group heading and the last heading that stood in a bare row. */
export function findNearestHeading(
  row: SheetDataRow<StaffColumn>,
  bareHeading: Heading | undefined,
): Heading | undefined {
  const groupHeading = row.groups.flatMap(readAllianceHeading).at(-1);
  return (groupHeading?.row ?? 0) > (bareHeading?.row ?? 0) ? groupHeading : bareHeading;
}

/** A heading that names no known alliance does not matter to a row with only council seats. */
export function readAllianceFromHeading(
  row: SheetDataRow<StaffColumn>,
  heading: Heading | undefined,
  byName: AlliancesByName,
): string | undefined {
  if (!heading) return undefined;
  const isIrrelevant = !byName.has(allianceKey(heading.text)) && hasOnlyCouncilSeats(row);
  return isIrrelevant ? undefined : heading.text;
}

/** Unlike a bare "Ủy viên", these seats mean the same in every alliance's list. */
function hasOnlyCouncilSeats(row: SheetDataRow<StaffColumn>): boolean {
  const roles = parseStaffRoles(row.text("role"), false);
  return roles.length > 0 && roles.every((role) => role === "council-member" || role === "council-chair");
}

/** A heading of neither posts nor a department is taken for an alliance, so that a misspelled one refuses its people. */
function readAllianceHeading({ row, text }: Group): Heading[] {
  const heading = stripGroupNumber(text);
  if (namesOnlyPosts(heading)) return [];
  const alliance = namesDepartment(heading) ? /(?:liên minh|tỉnh|thành phố) .+/iu.exec(heading)?.[0] : heading;
  return alliance === undefined ? [] : [{ row, text: alliance }];
}

/** Offices name a province only in its first row. A council member's seat is national in either reading. */
export const mayContinueProvince = (
  row: SheetDataRow<StaffColumn>,
  statedAbove: string | undefined,
  byName: AlliancesByName,
): boolean =>
  statedAbove !== undefined &&
  byName.get(allianceKey(statedAbove))?.id !== nationalAllianceId &&
  parseStaffRoles(row.text("role"), false).some((role) => role !== "council-member");

/** An unknown province is a group too, so that its people are refused and not given to the one above. */
export function isHeading(text: string, byName: AlliancesByName): boolean {
  return (
    byName.has(allianceKey(text)) ||
    /(?:ủy|uỷ|thành) viên|chủ tịch|thư k[ýí]|hội đồng|thường trực|đại diện|cơ quan/iu.test(text) ||
    /^(?:lien minh|lm ?htx|lm|tinh|thanh pho|tp)\b/u.test(normaliseUnitName(text))
  );
}

/** "LM HTX tỉnh Gia Lai" and "Gia Lai" have the same key. */
export const allianceKey = (text: string): string =>
  normaliseProvince(normaliseUnitName(text).replace(/^(?:lien minh|lm) ?(?:cac )?(?:htx)? ?/u, ""));

export function indexAlliances(alliances: readonly Organisation[]): AlliancesByName {
  const index = (namesOf: (alliance: Organisation) => readonly string[]) =>
    alliances.flatMap((alliance) => namesOf(alliance).map((name) => [allianceKey(name), alliance] as const));
  // The national alliance has its office in Hà Nội, but that name means the city's alliance.
  return new Map([
    ...index(listFormerNames),
    ...index(({ id, name, province }) =>
      id === nationalAllianceId ? [name, "Việt Nam", "VN", "VCA", "Trung ương"] : [name, province],
    ),
  ]);
}
