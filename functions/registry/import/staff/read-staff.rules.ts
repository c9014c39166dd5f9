import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { type Group, namesDepartment, stripGroupNumber } from "#functions/platform/pure/tables/groups.ts";
import type { SheetDataRow } from "#functions/platform/pure/tables/rows-by-header.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { CellError } from "#schemas/documents/table.ts";
import { type Language, Line } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { StaffHolder, StaffList } from "#schemas/registry/staff-list.ts";
import { listFormerNames } from "#schemas/rules/registry/replaced-facts.rules.ts";
import {
  normalisePersonForSearch,
  normaliseProvince,
  normaliseUnitName,
  toSearchWords,
} from "#schemas/values/normalise-text.ts";
import { readPersonName } from "#schemas/values/person-name.ts";
import { appointForm, assignableRoles } from "../../seats/appoint/appoint.rules.ts";
import { dropNone, numberResidue } from "../read-sheet.rules.ts";
import { sheetMessages } from "../sheet.messages.ts";
import { clusterNameKey } from "./staff-clusters.rules.ts";
import { parseStaffRoles, type StaffRole } from "./staff-roles.rules.ts";
import { type StaffColumn, staffTable } from "./staff-table.rules.ts";
import { staffMessages } from "./staff.messages.ts";

type Reading = Pick<StaffList, "holders" | "placements"> & { readonly wrong: CellError[] };

type RowContext = {
  readonly row: SheetDataRow<StaffColumn>;
  readonly language: Language;
  readonly reading: Reading;
  readonly report: (column: StaffColumn, right: string) => void;
};

/** Checks a staff sheet's cells, and joins the rows of one person and those of one alliance. */
export function readStaffRows(
  rows: readonly SheetDataRow<StaffColumn>[],
  alliances: readonly Organisation[],
  language: Language,
): Reading {
  const { errors } = staffMessages[language];
  const reading: Reading = { holders: [], placements: [], wrong: [] };
  const byName = indexAlliances(alliances);
  let bareGroup: Pick<Group, "row" | "text"> | undefined;
  let statedAbove: string | undefined;
  for (const row of rows) {
    const report = (column: StaffColumn, right: string) => {
      reading.wrong.push({ cell: row.at(column), found: row.text(column), right });
    };
    const context = { row, language, reading, report };
    const isBare = readCell(row, "role") + readCell(row, "email") === "";
    const nameAsGroup = isBare ? [stripGroupNumber(readCell(row, "name"))].find(isHeading(byName)) : undefined;
    const hasPerson = nameAsGroup === undefined && readCell(row, "name") + readCell(row, "email") !== "";
    const own = nameAsGroup ?? (stripGroupNumber(readCell(row, "alliance")) || undefined);
    if (isBare && !hasPerson && own !== undefined) {
      if (!namesOnlyPosts(own)) bareGroup = { row: row.number, text: own };
      if (readCell(row, "cluster") === "") continue;
    }
    if (isBare && hasPerson && own === undefined) {
      report("name", errors.nameOnly);
      continue;
    }
    const group = row.groups.flatMap(readAllianceHeading).at(-1);
    const heading = (group?.row ?? 0) > (bareGroup?.row ?? 0) ? group : bareGroup;
    const isIrrelevant = heading && !byName.has(allianceKey(heading.text)) && hasOnlyCouncilSeats(row);
    const named = own ?? (isIrrelevant ? undefined : heading?.text);
    statedAbove = named ?? statedAbove;
    const alliance = byName.get(allianceKey(named ?? "Việt Nam"));
    const parsed = parseStaffRoles(row.text("role"), alliance?.id === nationalAllianceId);
    const roles = parsed.filter((role) => role !== undefined && role !== "job-title");
    const isUnclear = named === undefined && mayContinueProvince(row, statedAbove, byName);
    const isPlaced = alliance !== undefined && !isUnclear && (named !== undefined || roles.every(isNationalRole));
    const unknown = own === undefined && heading ? errors.allianceHeading(heading.row) : errors.alliance;
    const right = isUnclear ? errors.allianceAbove(statedAbove ?? "") : unknown;
    if (!isPlaced) reading.wrong.push({ cell: row.at("alliance"), found: named ?? "", right });
    if (parsed.includes(undefined) || (hasPerson && parsed.length === 0)) report("role", errors.role);
    const person = hasPerson ? readPerson(context) : undefined;
    if (!isPlaced) continue;
    if (person && parsed.includes("job-title"))
      findOrAddHolder(person, alliance.id, context).jobTitle = readCell(row, "role").slice(0, 200);
    if (person) addHolder(person, alliance, roles, context);
    addPlacement(alliance, roles, context);
  }
  return reading;
}

const postWords = new Set(
  toSearchWords(
    "danh sách các đồng chí ông bà và khác: ủy viên, thành viên, phó chủ tịch, kiêm thư ký, thường trực Hội đồng Thi đua Khen thưởng TĐKT",
  ),
);

/** Every word must fit, as in "Các ủy viên", because any other may be a province's name. */
const namesOnlyPosts = (heading: string): boolean => toSearchWords(heading).every((word) => postWords.has(word));

/** Unlike a bare "Ủy viên", these seats mean the same in every alliance's list. */
function hasOnlyCouncilSeats(row: SheetDataRow<StaffColumn>): boolean {
  const roles = parseStaffRoles(row.text("role"), false);
  return roles.length > 0 && roles.every((role) => role === "council-member" || role === "council-chair");
}

/** A heading of neither posts nor a department is taken for an alliance, so that a misspelled one refuses its people. */
function readAllianceHeading({ row, text }: Group): Pick<Group, "row" | "text">[] {
  const heading = stripGroupNumber(text);
  if (namesOnlyPosts(heading)) return [];
  const alliance = namesDepartment(heading) ? /(?:liên minh|tỉnh|thành phố) .+/iu.exec(heading)?.[0] : heading;
  return alliance === undefined ? [] : [{ row, text: alliance }];
}

/** Offices name a province only in its first row. A council member's seat is national in either reading. */
const mayContinueProvince = (
  row: SheetDataRow<StaffColumn>,
  statedAbove: string | undefined,
  byName: ReadonlyMap<string, Organisation>,
): boolean =>
  statedAbove !== undefined &&
  byName.get(allianceKey(statedAbove))?.id !== nationalAllianceId &&
  parseStaffRoles(row.text("role"), false).some((role) => role !== "council-member");

/** An unknown province is a group too, so that its people are refused and not given to the one above. */
const isHeading =
  (byName: ReadonlyMap<string, Organisation>) =>
  (text: string): boolean =>
    byName.has(allianceKey(text)) ||
    /(?:ủy|uỷ|thành) viên|chủ tịch|thư k[ýí]|hội đồng|thường trực|đại diện|cơ quan/iu.test(text) ||
    /^(?:lien minh|lm ?htx|lm|tinh|thanh pho|tp)\b/u.test(normaliseUnitName(text));

const readCell = (row: SheetDataRow<StaffColumn>, column: StaffColumn): string =>
  dropNone(Line.parse(row.text(column))).replaceAll(numberResidue, "");

const isNationalRole = (role: StaffRole): boolean =>
  ["desk", "council-member", "council-chair", "chairman", "administrator"].includes(role);

/** "LM HTX tỉnh Gia Lai" and "Gia Lai" have the same key. */
const allianceKey = (text: string): string =>
  normaliseProvince(normaliseUnitName(text).replace(/^(?:lien minh|lm) ?(?:cac )?(?:htx)? ?/u, ""));

function indexAlliances(alliances: readonly Organisation[]): ReadonlyMap<string, Organisation> {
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

/** Reads the cells with the fields of the forms, so that both accept the same input. */
function readPerson({ row, language, report }: RowContext) {
  const { name, email } = appointForm(language, []).blank().fields;
  const phone = field.optional(field.phone({ label: staffTable.headings.phone.title }));
  const columns = ["name", "email", "phone"] as const;
  const input = new URLSearchParams(columns.map((column): [string, string] => [column, readCell(row, column)]));
  const { values, errors } = defineForm(language, { name, email, phone }).parse(input);
  for (const column of columns) {
    const error = errors.find((one) => one.field === column);
    if (error) report(column, error.message);
  }
  if (!values) return undefined;
  // The preview asks whose family name is Ông.
  const listedName = readCell(row, "name");
  const plain = readPersonName(listedName, { hasTitle: /^ông /iu.test(values.name) }).name;
  return { ...values, name: plain, ...(plain !== listedName && { listedName }) };
}

type ListedPerson = NonNullable<ReturnType<typeof readPerson>>;

function findOrAddHolder(person: ListedPerson, organisationId: string, { row, reading }: RowContext): StaffHolder {
  const found = reading.holders.find((one) => one.email === person.email && one.organisationId === organisationId);
  const cells = { name: row.at("name"), role: row.at("role"), email: row.at("email"), phone: row.at("phone") };
  const holder = found ?? { ...person, organisationId, cells, roles: [], leadsCluster: false };
  if (!found) reading.holders.push(holder);
  holder.phone ??= person.phone;
  return holder;
}

function addHolder(
  person: ListedPerson,
  alliance: Organisation,
  roles: readonly StaffRole[],
  context: RowContext,
): void {
  const { language, reading, report } = context;
  const above = reading.holders.find(({ email }) => email === person.email);
  if (above && normalisePersonForSearch(above.name) !== normalisePersonForSearch(person.name))
    report("email", sheetMessages[language].problems["email-twice"]);
  for (const role of roles) {
    // Heads of provincial alliances sit in the national council too.
    const organisationId = role === "council-member" ? nationalAllianceId : alliance.id;
    const holder = findOrAddHolder(person, organisationId, context);
    if (role === "leader" || role === "deputy") holder.leadsCluster = true;
    else if (role === "council-member" || assignableRoles(alliance, true).includes(role))
      holder.roles = [...new Set([...holder.roles, role])];
    else report("role", staffMessages[language].errors[isNationalRole(role) ? "national" : "provincial"]);
  }
}

function addPlacement(
  { id: allianceId }: Organisation,
  roles: readonly StaffRole[],
  { row, language, reading: { placements }, report }: RowContext,
): void {
  const { errors } = staffMessages[language];
  const cluster = readCell(row, "cluster");
  const parts = roles.filter((role) => role === "leader" || role === "deputy");
  if (cluster === "" && parts.length === 0) return;
  if (allianceId === nationalAllianceId) {
    report(cluster === "" ? "role" : "cluster", errors.provincial);
    return;
  }
  const placement = placements.find((one) => one.allianceId === allianceId) ?? { allianceId };
  if (!placements.includes(placement)) placements.push(placement);
  if (cluster !== "") {
    placement.cluster ??= { name: cluster, cell: row.at("cluster") };
    if (cluster.length > 200 || clusterNameKey(cluster) === "") report("cluster", errors.clusterName);
    else if (clusterNameKey(placement.cluster.name) !== clusterNameKey(cluster)) report("cluster", errors.twoClusters);
  }
  for (const name of parts) {
    placement.part ??= { name, cell: row.at("role") };
    if (placement.part.name !== name) report("role", errors.partTwice);
  }
}
