import { stripGroupNumber } from "#functions/platform/pure/tables/groups.ts";
import type { ImportLine, RegistryImportCounts } from "#schemas/registry/registry-sheet.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { unitFacts } from "#schemas/rules/registry/replaced-facts.rules.ts";
import { holdsOnlyName } from "#schemas/values/person-name.ts";
import { isPrintable } from "#schemas/values/printable.ts";
import { isRegistrationNumber, matchUnits } from "../organisations/duplicate-unit.rules.ts";
import { isEditableOrganisation } from "../organisations/organisation.rules.ts";
import { type IdentityQuestion, identifyUnit, type RowIdentity } from "./identify-unit.rules.ts";
import { mergeRow } from "./merge-row.rules.ts";
import { hasOnlyName, readKindFromName } from "./office-list.rules.ts";
import {
  parseMonthFirst,
  parseSheetDate,
  type ReportError,
  type SheetRow,
  type InvalidSheetCell,
} from "./read-sheet.rules.ts";
import {
  type RegistrySnapshot,
  type SheetContext,
  buildSheetContext,
  nameKey,
  numberKey,
  similarNameKey,
} from "./sheet-lookups.rules.ts";
import { type NewOfficer, validateOfficers } from "./sheet-officers.rules.ts";
import { namesAllianceRole } from "./staff/staff-roles.rules.ts";

export type RowChange = {
  readonly row: SheetRow;
  readonly organisation: Organisation;
  readonly effect: "added" | "corrected" | "ended" | "unchanged";
  /** New officers. `people` lists those who are not yet in the registry. */
  readonly officers: readonly NewOfficer[];
  readonly people: readonly Person[];
  /** The cell with the last day of activity, for error reports. */
  readonly until: Omit<InvalidSheetCell, "problem">;
};

/**
 * Validates the rows of a cooperatives spreadsheet against the registry. Returns the invalid cells and the valid rows'
 * changes; the caller must apply none if any cell is invalid or any question is unanswered.
 */
export function validateSheet(rows: readonly SheetRow[], snapshot: RegistrySnapshot) {
  const invalidCells: InvalidSheetCell[] = [];
  const context = buildSheetContext(rows, snapshot);
  const questions = new Map<string, IdentityQuestion>();
  const lines: ImportLine[] = [];
  // One date such as 12/31/2026 makes 01/02/2027 in the same sheet ambiguous.
  const hasMonthFirst = rows.some(
    ({ until }) => until !== "" && !parseSheetDate(until) && parseMonthFirst(until) !== undefined,
  );
  const changes = rows.flatMap((row) => {
    const rowErrors: InvalidSheetCell[] = [];
    const { change, question, rowLines } = validateRow(row, context, (column, problem) => {
      rowErrors.push({ cell: row.at(column), found: row[column], problem });
    });
    if (hasMonthFirst && parseSheetDate(row.until) && parseMonthFirst(row.until))
      rowErrors.push({ cell: row.at("until"), found: row.until, problem: "until-order" });
    invalidCells.push(...rowErrors.toSorted((a, b) => a.cell.length - b.cell.length || (a.cell < b.cell ? -1 : 1)));
    if (question) questions.set(question.field, question);
    lines.push(...rowLines);
    return change && rowErrors.length === 0 ? [change] : [];
  });
  return { wrong: invalidCells, changes, lines, questions: [...questions.values()] };
}

/** Counts a spreadsheet's row changes by kind, and its new officers. */
export function countSheetChanges(changes: readonly RowChange[]): RegistryImportCounts {
  const count = (effect: RowChange["effect"]) => changes.filter((change) => change.effect === effect).length;
  return {
    added: count("added"),
    corrected: count("corrected"),
    ended: count("ended"),
    unchanged: count("unchanged"),
    officers: changes.reduce((sum, { officers }) => sum + officers.length, 0),
  };
}

/** Checks each cell by itself. Invalid ones get placeholders, so that the rest is still validated. */
function validateCells(row: SheetRow, context: SheetContext, report: ReportError) {
  const { byId, known } = context;
  const before = byId.get(row.id)?.organisation;
  if (row.id !== "" && !(before && isEditableOrganisation(before))) report("id", "id");

  const usualKind = context.hasFullRows && hasOnlyName(row) ? undefined : "cooperative";
  const readGroupKind = () => context.parseKind(stripGroupNumber(row.groups.at(-1)?.text ?? ""));
  const kind =
    row.kind === ""
      ? (readKindFromName(row.name) ?? (usualKind && (readGroupKind() ?? usualKind)))
      : context.parseKind(row.kind);
  const province = row.province === "" ? known.homeProvince : context.parseProvince(row.province);
  if (before && row.kind !== "" && kind !== before.kind) report("kind", "kind-fixed");
  if (before && row.province !== "" && province !== before.province) report("province", "province-fixed");
  if (row.id === "" && !kind && row.kind !== "") report("kind", "kind");
  else if (row.id === "" && row.name !== "") {
    // A registered name is a unit, whatever its row looks like.
    const isNew = (): boolean => !context.byName.has(nameKey(province ?? "", row.name));
    if (row.isUnnumbered && isNew()) report("name", "unnumbered");
    else if (!kind || (context.doubtfulRows.has(row) && isNew())) report("name", "name-only");
  }
  if (row.id === "" && !province) report("province", "province");
  const name = row.name === "" ? (before?.name ?? "") : row.name;
  if (name.length < 3 || name.length > 200) report("name", "name");
  if (row.number !== "" && !isRegistrationNumber(row.number)) report("number", "number");
  if (row.role !== "" && namesAllianceRole(row.role)) report("role", "role-staff");
  if (row.place.length > 200) report("place", "place");
  if (row.representative.length > 120) report("representative", "representative");
  if (row.phone.length > 60) report("phone", "phone");
  for (const column of ["name", "representative", "place", "officers"] as const)
    if (!isPrintable(row[column])) report(column, "unprintable");
  if (row.until !== "" && parseSheetDate(row.until) === undefined) report("until", "until");
  return { name, kind: kind ?? "cooperative", province: province ?? row.province };
}

type RowResult = {
  /** Absent if the whole row is skipped. */
  readonly change?: RowChange;
  readonly question: IdentityQuestion | undefined;
  readonly rowLines: readonly ImportLine[];
};

function validateRow(row: SheetRow, context: SheetContext, report: ReportError): RowResult {
  const { known, idsSeen } = context;
  const facts = validateCells(row, context, report);
  const { unit, question, isAmbiguous }: RowIdentity =
    row.id === "" ? identifyUnit(row, facts.province, context) : { unit: context.byId.get(row.id) };
  const stored = unit?.organisation;
  const nameLine = { cell: row.at("name"), subject: facts.name };
  // A merger is entered before the unit's last day has passed.
  if (unit?.hasEnded === true || stored?.mergedInto !== undefined)
    return { question, rowLines: [{ ...nameLine, kind: "ended-unit" }] };

  const { organisation, lines } = mergeRow(
    row,
    stored ?? {
      ...facts,
      id: known.nextUnitId(),
      from: known.today,
      predecessors: [],
      sample: false,
    },
    known,
  );
  const isNewRepresentative = organisation.representative !== stored?.representative;
  if (isNewRepresentative && row.representative.length <= 120 && !holdsOnlyName(row.representativeCell))
    report("representative", "not-a-name");
  if (organisation.until !== undefined && organisation.until < organisation.from) report("until", "until-early");
  let resembles: string | undefined;
  if (isAmbiguous === true) report("name", "name-taken");
  else if (stored && idsSeen.has(stored.id)) {
    const column = (["id", "number"] as const).find((one) => row[one] !== "") ?? "name";
    report(column, `${column}-twice`);
  } else resembles = checkDuplicates(organisation, { stored, question, context, report });
  if (stored) idsSeen.add(stored.id);

  const { people, officers, lines: officerLines } = validateOfficers(row, { organisation, unit, context, report });
  const effect = stored ? classifyChange(stored, organisation, officers.length > 0) : "added";
  const isAlliance = stored ? !isEditableOrganisation(stored) : /^li[êe]n minh (?:htx|h[ợo]p t)/iu.test(row.name);
  if (isAlliance && row.id === "" && effect !== "unchanged") report("name", "name-alliance");
  const until = { cell: row.at("until"), found: row.until };
  return {
    change: { row, organisation, effect, people, officers, until },
    question,
    rowLines: [
      ...(stored ? lines : describeNewUnit(nameLine, lines)),
      ...officerLines,
      ...(resembles === undefined ? [] : [{ ...nameLine, kind: "similar" as const, before: resembles }]),
    ],
  };
}

/** A new unit has one line with all its details, instead of a correction of each. */
function describeNewUnit(nameLine: Pick<ImportLine, "cell" | "subject">, lines: readonly ImportLine[]): ImportLine[] {
  const details = lines.flatMap(({ kind, fact, after = "" }) => (kind === "corrected" && fact ? { fact, after } : []));
  const skipped = lines.filter(({ kind }) => kind !== "corrected");
  return details.length === 0 ? skipped : [...skipped, { ...nameLine, kind: "added", details }];
}

function classifyChange(before: Organisation, now: Organisation, hasOfficers: boolean) {
  if (before.until !== now.until) return "ended";
  return hasOfficers || unitFacts.some((fact) => before[fact] !== now[fact]) ? "corrected" : "unchanged";
}

type DuplicateCheckOptions = {
  readonly stored: Organisation | undefined;
  readonly question: IdentityQuestion | undefined;
  readonly context: SheetContext;
  readonly report: ReportError;
};

/**
 * Rejects a number that an earlier row or another unit has, and a name that nothing tells from another unit's. Returns
 * the name of a unit that only resembles this one.
 */
function checkDuplicates(
  candidate: Organisation,
  { stored, question, context, report }: DuplicateCheckOptions,
): string | undefined {
  const { bySimilarName, byNumber, listRowsAbove, numbersSeen, idsInSheet } = context;
  const { name, province, registrationNumber } = candidate;
  const number = registrationNumber === undefined ? "" : numberKey(province, registrationNumber);
  // Registered namesakes were told apart when they were added, and a question tells a new one apart.
  const isRegistered = stored?.name === name;
  const rivals = listRowsAbove(nameKey(province, name), { name, registrationNumber, isRegistered });
  const isRival = (row: (typeof rivals)[number]) =>
    isRegistered ? !row.isRegistered && idsInSheet.has(candidate.id) : !(question && row.isRegistered);
  const isNameTwice = rivals.some((row) => isRival(row) && matchUnits(row, candidate) === "name");
  const isNumberTwice = numbersSeen.has(number);
  if (isNameTwice) report("name", "name-twice");
  if (isNumberTwice) report("number", "number-twice");
  if (number !== "") numbersSeen.add(number);
  if (isNameTwice || isNumberTwice) return undefined;

  // A unit that has a row with its id is compared as that row describes it.
  const isOther = ({ id }: Organisation) => id !== candidate.id && !idsInSheet.has(id);
  const numbered = byNumber.get(number);
  const isNewNumber = stored?.registrationNumber !== registrationNumber;
  if (isNewNumber && numbered && !numbered.hasEnded && isOther(numbered.organisation)) report("number", "number-taken");
  if (isRegistered || question) return undefined;
  const similar = (bySimilarName.get(similarNameKey(province, name)) ?? []).filter(
    (unit) => isOther(unit) && (number === "" || unit.registrationNumber === undefined),
  );
  if (similar.some((unit) => matchUnits(unit, candidate) === "name")) report("name", "name-taken");
  return (similar[0] ?? rivals.find((row) => matchUnits(row, candidate) === "letters"))?.name;
}
