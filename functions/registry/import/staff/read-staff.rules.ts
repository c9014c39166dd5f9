import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { stripGroupNumber } from "#functions/platform/pure/tables/groups.ts";
import type { SheetDataRow } from "#functions/platform/pure/tables/rows-by-header.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { CellError } from "#schemas/documents/table.ts";
import { type Language, Line } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { StaffHolder, StaffList } from "#schemas/registry/staff-list.ts";
import { normalisePersonForSearch } from "#schemas/values/normalise-text.ts";
import { readPersonName } from "#schemas/values/person-name.ts";
import { appointForm, assignableRoles } from "../../seats/appoint/appoint.rules.ts";
import { dropNone, numberResidue } from "../read-sheet.rules.ts";
import { sheetMessages } from "../sheet.messages.ts";
import {
  allianceKey,
  type AlliancesByName,
  findNearestHeading,
  type Heading,
  indexAlliances,
  isHeading,
  mayContinueProvince,
  namesOnlyPosts,
  readAllianceFromHeading,
} from "./staff-alliances.rules.ts";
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

/** What the sheet says about the alliance of a row. */
type RowAlliance = {
  /** The national alliance if none is named; undefined if the name is unknown. */
  readonly alliance: Organisation | undefined;
  readonly named: string | undefined;
  /** The nearest heading above, unless the row names its own alliance. */
  readonly heading: Heading | undefined;
  /** The row names no alliance, and may belong to the province above. */
  readonly isUnclear: boolean;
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
  let bareHeading: Heading | undefined;
  let statedAbove: string | undefined;

  for (const row of rows) {
    const report = (column: StaffColumn, right: string) => {
      reading.wrong.push({ cell: row.at(column), found: row.text(column), right });
    };

    const { isBare, hasPerson, ownAlliance } = classifyRow(row, byName);
    if (isBare && !hasPerson && ownAlliance !== undefined) {
      if (!namesOnlyPosts(ownAlliance)) bareHeading = { row: row.number, text: ownAlliance };
      if (readCell(row, "cluster") === "") continue;
    }
    if (isBare && hasPerson && ownAlliance === undefined) {
      report("name", errors.nameOnly);
      continue;
    }

    const heading = ownAlliance === undefined ? findNearestHeading(row, bareHeading) : undefined;
    const named = ownAlliance ?? readAllianceFromHeading(row, heading, byName);
    statedAbove = named ?? statedAbove;

    const isUnclear = named === undefined && mayContinueProvince(row, statedAbove, byName);
    const alliance = byName.get(allianceKey(named ?? "Việt Nam"));
    addRow({ alliance, named, heading, isUnclear }, hasPerson, { row, language, reading, report });
  }
  return reading;
}

/** A bare row has neither a role nor an address. Its name cell may hold a heading instead of a person. */
function classifyRow(row: SheetDataRow<StaffColumn>, byName: AlliancesByName) {
  const name = readCell(row, "name");
  const email = readCell(row, "email");
  const isBare = readCell(row, "role") + email === "";
  if (isBare && isHeading(stripGroupNumber(name), byName))
    return { isBare, hasPerson: false, ownAlliance: stripGroupNumber(name) };

  const ownAlliance = stripGroupNumber(readCell(row, "alliance")) || undefined;
  return { isBare, hasPerson: name + email !== "", ownAlliance };
}

/** Reports the row's invalid cells and, if its alliance is certain, adds its person and its cluster. */
function addRow(rowAlliance: RowAlliance, hasPerson: boolean, context: RowContext): void {
  const { row, language, reading, report } = context;
  const { alliance, named, isUnclear } = rowAlliance;
  const parsed = parseStaffRoles(row.text("role"), alliance?.id === nationalAllianceId);
  const roles = parsed.filter((role) => role !== undefined && role !== "job-title");

  const isPlaced = alliance !== undefined && !isUnclear && (named !== undefined || roles.every(isNationalRole));
  if (!isPlaced) reading.wrong.push(describeAllianceError(rowAlliance, context));
  const hasInvalidRoles = parsed.includes(undefined) || (hasPerson && parsed.length === 0);
  if (hasInvalidRoles) report("role", staffMessages[language].errors.role);
  const person = hasPerson ? readPerson(context) : undefined;
  if (!isPlaced) return;

  if (person && parsed.includes("job-title"))
    findOrAddHolder(person, alliance.id, context).jobTitle = readCell(row, "role").slice(0, 200);
  if (person) addHolder(person, alliance, roles, context);
  addPlacement(alliance, roles, context);
}

function describeAllianceError({ named, heading, isUnclear }: RowAlliance, { row, language }: RowContext): CellError {
  const { errors } = staffMessages[language];
  const cell = { cell: row.at("alliance"), found: named ?? "" };
  if (isUnclear) return { ...cell, right: errors.allianceAbove };
  return { ...cell, right: heading ? errors.allianceHeading(heading.row) : errors.alliance };
}

const readCell = (row: SheetDataRow<StaffColumn>, column: StaffColumn): string =>
  dropNone(Line.parse(row.text(column))).replaceAll(numberResidue, "");

const isNationalRole = (role: StaffRole): boolean =>
  ["desk", "council-member", "council-chair", "chairman", "administrator"].includes(role);

/** Reads the cells with the fields of the forms, so that both accept the same input. */
function readPerson({ row, language, report }: RowContext) {
  const { name, email } = appointForm(language, []).blank().fields;
  const phone = field.optional(field.phone({ label: staffTable.headings.phone.title }));
  const columns = ["name", "email", "phone"] as const;
  const input = new URLSearchParams(columns.map((column): [string, string] => [column, readCell(row, column)]));
  const listedName = readCell(row, "name");
  // Only `stageStaff` can tell whether a damaged name is new.
  const { values, errors } = defineForm(language, { name, email, phone }).parse(input, undefined, { name: listedName });

  for (const column of columns) {
    const error = errors.find((one) => one.field === column);
    if (error) report(column, error.message);
  }
  if (!values) return undefined;

  // A leading "Ông" is read as a title. It can also be a family name, so the preview asks about it.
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
