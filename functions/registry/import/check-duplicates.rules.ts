import type { Organisation } from "#schemas/registry/registry.ts";
import { matchUnits } from "../organisations/duplicate-unit.rules.ts";
import type { RowIdentity } from "./identify-unit.rules.ts";
import type { ReportError, SheetRow } from "./read-sheet.rules.ts";
import { type NamedRow, type SheetContext, nameKey, numberKey, similarNameKey } from "./sheet-lookups.rules.ts";

type DuplicateCheck = {
  /** The unit once the row is applied to it. */
  readonly organisation: Organisation;
  readonly identity: RowIdentity;
  readonly context: SheetContext;
  readonly report: ReportError;
};

/**
 * Reports a row that repeats an earlier row or cannot be told from another unit, and records it in `context` for the
 * rows below. Returns the name of a unit that only resembles this one.
 */
export function checkDuplicates(row: SheetRow, check: DuplicateCheck): string | undefined {
  const { identity, context, report } = check;
  const stored = identity.unit?.organisation;
  const isListedAbove = stored !== undefined && context.idsSeen.has(stored.id);
  if (stored) context.idsSeen.add(stored.id);

  if (identity.isAmbiguous === true) {
    report("name", "name-taken");
    return undefined;
  }
  if (isListedAbove) {
    const column = findIdentifyingColumn(row);
    report(column, `${column}-twice`);
    return undefined;
  }
  return checkNameAndNumber(check);
}

function findIdentifyingColumn(row: SheetRow): "id" | "name" | "number" {
  if (row.id !== "") return "id";
  return row.number === "" ? "name" : "number";
}

/** Compares the unit first with the rows above, and then with the registry. */
function checkNameAndNumber(check: DuplicateCheck): string | undefined {
  const { organisation, identity, context, report } = check;
  const { name, province, registrationNumber } = organisation;
  const isRegistered = hasRegisteredName(check);
  const number = toNumberKey(organisation);

  const rowsAbove = context.listRowsAbove(nameKey(province, name), { name, registrationNumber, isRegistered });
  const isNameTwice = rowsAbove.some(
    (above) => !isToldApart(above, check) && matchUnits(above, organisation) === "name",
  );
  const isNumberTwice = context.numbersSeen.has(number);
  if (number !== "") context.numbersSeen.add(number);

  if (isNameTwice) report("name", "name-twice");
  if (isNumberTwice) report("number", "number-twice");
  if (isNameTwice || isNumberTwice) return undefined;

  if (isNumberTaken(check)) report("number", "number-taken");
  if (isRegistered || identity.question) return undefined;

  const similarUnits = listSimilarUnits(check);
  if (similarUnits.some((unit) => matchUnits(unit, organisation) === "name")) report("name", "name-taken");
  const similar = similarUnits[0] ?? rowsAbove.find((above) => matchUnits(above, organisation) === "letters");
  return similar?.name;
}

/** Registered namesakes were told apart when they were added. A question tells a new unit from a registered one. */
function isToldApart(above: NamedRow, check: DuplicateCheck): boolean {
  const { organisation, identity, context } = check;
  if (hasRegisteredName(check)) return above.isRegistered || !context.idsInSheet.has(organisation.id);
  return identity.question !== undefined && above.isRegistered;
}

function isNumberTaken(check: DuplicateCheck): boolean {
  const { organisation, identity, context } = check;
  const isNewNumber = identity.unit?.organisation.registrationNumber !== organisation.registrationNumber;
  const owner = context.numberOwners.get(toNumberKey(organisation));
  return isNewNumber && owner !== undefined && !owner.hasEnded && isUnlistedOther(owner.organisation, check);
}

/** Two units that both have a registration number are told apart by it. */
function listSimilarUnits(check: DuplicateCheck): Organisation[] {
  const { name, province, registrationNumber } = check.organisation;
  const units = check.context.bySimilarName.get(similarNameKey(province, name)) ?? [];
  return units.filter(
    (unit) =>
      isUnlistedOther(unit, check) && (registrationNumber === undefined || unit.registrationNumber === undefined),
  );
}

/** A unit that has a row with its id is compared as that row describes it, and not as it is stored. */
const isUnlistedOther = ({ id }: Organisation, { organisation, context }: DuplicateCheck): boolean =>
  id !== organisation.id && !context.idsInSheet.has(id);

const hasRegisteredName = ({ organisation, identity }: DuplicateCheck): boolean =>
  identity.unit?.organisation.name === organisation.name;

const toNumberKey = ({ province, registrationNumber }: Organisation): string =>
  registrationNumber === undefined ? "" : numberKey(province, registrationNumber);
