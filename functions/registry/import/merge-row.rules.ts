import { parseSheetDate } from "#functions/platform/pure/tables/sheet-dates.ts";
import type { ImportLine } from "#schemas/registry/registry-sheet.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import {
  isReplacedFact,
  listFormerNames,
  type UnitFact,
  unitFacts,
} from "#schemas/rules/registry/replaced-facts.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { isErasedAddress } from "#schemas/values/erased.ts";
import { mayBeSameSpelling } from "#schemas/values/normalise-text.ts";
import { withNewName } from "../organisations/organisation.rules.ts";
import { readUnitPhone } from "./office-list.rules.ts";
import { type SheetRow, splitCellList } from "./read-sheet.rules.ts";
import type { RegistrySnapshot } from "./sheet-lookups.rules.ts";

/**
 * Applies a row's filled cells to a unit, except values that somebody has replaced since. `lines` describe each
 * difference for the preview.
 */
export function mergeRow(row: SheetRow, stored: Organisation, known: RegistrySnapshot) {
  const listed = readListedFacts(row, stored);
  const differingFacts = unitFacts.filter((fact) => listed[fact] !== "" && listed[fact] !== stored[fact]);
  const organisation = { ...stored };
  const lines: ImportLine[] = [];

  for (const fact of differingFacts) {
    const value = listed[fact];
    const line = startLine(row, stored, fact);
    const isOutdated =
      mayRestoreErasedPhone(fact, row, stored, known) || isReplacedFact(stored, fact, value, known.hasher);
    if (isOutdated) {
      lines.push({ ...line, kind: "replaced-value" });
    } else if (fact === "name" && row.id === "" && isSpellingOf(row, stored)) {
      lines.push({ ...line, kind: "spelling", after: value });
    } else {
      organisation[fact] = value;
      lines.push({ ...line, kind: fact === "name" ? "renamed" : "corrected", after: formatFact(fact, value) });
    }
  }
  return { organisation: { ...organisation, ...withNewName(stored, organisation.name) }, lines };
}

/** Returns the row's values in their stored form. An empty string means that the row says nothing. */
function readListedFacts(row: SheetRow, stored: Organisation): Readonly<Record<UnitFact, string>> {
  return {
    name: row.name,
    place: row.place,
    registrationNumber: preferStoredNumber(row.number, stored),
    representative: row.representative,
    phone: row.phone && readUnitPhone(row.phone),
    until: row.until && (parseSheetDate(row.until) ?? ""),
  };
}

function startLine(row: SheetRow, stored: Organisation, fact: UnitFact) {
  const before = stored[fact];
  return {
    cell: row.at(fact === "registrationNumber" ? "number" : fact),
    subject: stored.name,
    fact,
    before: before && formatFact(fact, before),
  };
}

const formatFact = (fact: UnitFact, value: string): string => (fact === "until" ? formatShortDate(value) : value);

/** An erasure by an earlier release left no fingerprint of the phone number, so only the row's address reveals it. */
const mayRestoreErasedPhone = (fact: UnitFact, row: SheetRow, stored: Organisation, known: RegistrySnapshot): boolean =>
  fact === "phone" && stored.phone === undefined && namesErasedPerson(row, known);

const isSpellingOf = ({ name }: SheetRow, unit: Organisation): boolean =>
  [unit.name, ...listFormerNames(unit)].some((other) => mayBeSameSpelling(name, other));

const namesErasedPerson = ({ emails }: SheetRow, { formerOwners }: RegistrySnapshot): boolean =>
  splitCellList(emails.toLowerCase()).some((email) => isErasedAddress(formerOwners.get(email)?.email ?? ""));

/** A cell's number format may group the digits or drop the leading zeros. Neither is a correction. */
function preferStoredNumber(cell: string, { registrationNumber = "" }: Organisation): string {
  const [listed, stored] = [cell, registrationNumber].map((text) => text.replaceAll(/[ .-]/gu, ""));
  return listed === stored || listed === stored?.replace(/^0+/u, "") ? registrationNumber : cell;
}
