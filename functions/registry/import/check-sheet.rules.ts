import type { ImportLine, RegistryImportCounts } from "#schemas/registry/registry-sheet.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { unitFacts } from "#schemas/rules/registry/replaced-facts.rules.ts";
import { holdsOnlyName } from "#schemas/values/person-name.ts";
import { matchUnits } from "../organisations/duplicate-unit.rules.ts";
import { isEditableOrganisation } from "../organisations/organisation.rules.ts";
import { validateCells } from "./check-cells.rules.ts";
import { type IdentityQuestion, identifyUnit, type RowIdentity } from "./identify-unit.rules.ts";
import { mergeRow } from "./merge-row.rules.ts";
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

  // A merged unit counts as ended, even if its last day has not passed yet.
  if (unit?.hasEnded === true || stored?.mergedInto !== undefined)
    return { question, rowLines: [{ ...nameLine, kind: "ended-unit" }] };

  const base = stored ?? { ...facts, id: known.nextUnitId(), from: known.today, predecessors: [], sample: false };
  const { organisation, lines } = mergeRow(row, base, known);
  validateMergedUnit(row, organisation, stored, report);

  let resembles: string | undefined;
  if (isAmbiguous === true) report("name", "name-taken");
  else if (stored && idsSeen.has(stored.id)) reportRepeatedUnit(row, report);
  else resembles = checkDuplicates(organisation, { stored, question, context, report });
  if (stored) idsSeen.add(stored.id);

  const { people, officers, lines: officerLines } = validateOfficers(row, { organisation, unit, context, report });
  const effect = classifyChange(stored, organisation, officers.length > 0);
  if (namesAlliance(row, stored) && effect !== "unchanged") report("name", "name-alliance");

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

/** Checks what depends on both the row and the stored unit. */
function validateMergedUnit(
  row: SheetRow,
  merged: Organisation,
  stored: Organisation | undefined,
  report: ReportError,
): void {
  const isNewRepresentative = merged.representative !== stored?.representative;
  if (isNewRepresentative && row.representative.length <= 120 && !holdsOnlyName(row.representativeCell))
    report("representative", "not-a-name");
  if (merged.until !== undefined && merged.until < merged.from) report("until", "until-early");
}

/** Reports the cell by which the row found a unit that an earlier row already describes. */
function reportRepeatedUnit(row: SheetRow, report: ReportError): void {
  const column = (["id", "number"] as const).find((one) => row[one] !== "") ?? "name";
  report(column, `${column}-twice`);
}

/** Returns whether a row without an id describes an alliance, which this list cannot add or change. */
function namesAlliance(row: SheetRow, stored: Organisation | undefined): boolean {
  if (row.id !== "") return false;
  return stored ? !isEditableOrganisation(stored) : /^li[êe]n minh (?:htx|h[ợo]p t)/iu.test(row.name);
}

/** A new unit has one line with all its details, instead of a correction of each. */
function describeNewUnit(nameLine: Pick<ImportLine, "cell" | "subject">, lines: readonly ImportLine[]): ImportLine[] {
  const details = lines.flatMap(({ kind, fact, after = "" }) => (kind === "corrected" && fact ? { fact, after } : []));
  const skipped = lines.filter(({ kind }) => kind !== "corrected");
  return details.length === 0 ? skipped : [...skipped, { ...nameLine, kind: "added", details }];
}

function classifyChange(
  before: Organisation | undefined,
  now: Organisation,
  hasOfficers: boolean,
): RowChange["effect"] {
  if (!before) return "added";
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
