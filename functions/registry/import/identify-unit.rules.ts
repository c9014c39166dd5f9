import type { UnitWithOfficers } from "#schemas/registry/registry-sheet.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import {
  isReplacedFact,
  isSameFact,
  listFormerNames,
  type UnitFact,
} from "#schemas/rules/registry/replaced-facts.rules.ts";
import { mayBeSameSpelling } from "#schemas/values/normalise-text.ts";
import { type SheetRow, splitCellList } from "./read-sheet.rules.ts";
import { nameKey, numberKey, type RegistrySnapshot, type SheetContext } from "./sheet-lookups.rules.ts";

/** Asks the uploader whether a row means the stored unit of its name. */
export type IdentityQuestion = {
  /** The form field of the answer. It depends on both sides, so an answer fits no other row. */
  readonly field: string;
  readonly cell: string;
  readonly name: string;
  readonly stored: string;
  readonly listed: string;
  readonly answer: "same" | "distinct" | undefined;
};

export type RowIdentity = {
  readonly unit?: UnitWithOfficers | undefined;
  readonly question?: IdentityQuestion;
  /** Several units fit the row equally well. */
  readonly isAmbiguous?: boolean;
};

/**
 * Finds the stored unit, active or ended, that a row without an id means. A registration number decides. A name decides
 * only if nothing else in the row contradicts the unit.
 */
export function identifyUnit(row: SheetRow, province: string, context: SheetContext): RowIdentity {
  const numbered = row.number === "" ? undefined : context.byNumber.get(numberKey(province, row.number));
  if (numbered && !isListedById(numbered, context)) return { unit: numbered };
  return identifyByName(row, province, context);
}

function identifyByName(row: SheetRow, province: string, context: SheetContext): RowIdentity {
  const namesakes = context.byName.get(nameKey(province, row.name)) ?? [];
  const [best, second] = namesakes
    .filter((unit) => !isListedById(unit, context))
    .flatMap((unit) => compareWithUnit(row, unit, context) ?? [])
    .toSorted(byFit);
  if (!best) return {};

  const { unit } = best;
  if (best.isContradicted) {
    const question = askAbout(row, unit, context);
    return { question, ...(question.answer === "same" && { unit }) };
  }

  const isTied = second !== undefined && byFit(best, second) === 0;
  return isTied && !unit.hasEnded ? { isAmbiguous: true } : { unit };
}

/** A unit that has a row with its id is compared as that row describes it, and not as it is stored. */
const isListedById = ({ organisation }: UnitWithOfficers, { idsInSheet }: SheetContext): boolean =>
  idsInSheet.has(organisation.id);

type Comparison = {
  readonly unit: UnitWithOfficers;
  readonly isContradicted: boolean;
  readonly agreements: number;
  /** The unit is active and still has the row's name. */
  readonly isCurrent: boolean;
};

const byFit = (a: Comparison, b: Comparison): number =>
  Number(a.isContradicted) - Number(b.isContradicted) ||
  b.agreements - a.agreements ||
  Number(b.isCurrent) - Number(a.isCurrent);

/** Returns undefined if the name or the number shows that the row is another unit. */
function compareWithUnit(row: SheetRow, unit: UnitWithOfficers, { known }: SheetContext): Comparison | undefined {
  const { organisation, officers, formerOfficers } = unit;
  const number = compareFact(organisation, "registrationNumber", row.number, known);
  if (number === "differs") return undefined;

  const isRowName = (name: string) => mayBeSameSpelling(name, row.name);
  const hasName = isRowName(organisation.name);
  if (!hasName && !listFormerNames(organisation).some(isRowName)) return undefined;

  const details = (["place", "representative", "phone"] as const).map((fact) =>
    compareFact(organisation, fact, row[fact], known),
  );
  const listedPeopleIds = listOwnerIds(row, known);
  const everOfficers = [...officers, ...formerOfficers];
  const listsOwnOfficer = everOfficers.some(({ id }) => listedPeopleIds.includes(id));
  const agreeingFacts = [number, ...details].filter((result) => result === "agrees");
  const agreements = agreeingFacts.length + (listsOwnOfficer ? 1 : 0);

  // A name alone must not let a stranger into a unit that has its own people.
  const hasOnlyStrangers = agreements === 0 && listedPeopleIds.length > 0 && everOfficers.length > 0;
  return {
    unit,
    agreements,
    isContradicted: hasOnlyStrangers || details.includes("differs"),
    isCurrent: hasName && !unit.hasEnded,
  };
}

/** A value that the unit once had agrees too, because the list may be old. */
function compareFact(
  organisation: Organisation,
  fact: UnitFact,
  listed: string,
  { hasher }: RegistrySnapshot,
): "agrees" | "differs" | "unknown" {
  if (listed === "") return "unknown";
  const stored = organisation[fact];
  if (isSameFact(fact, listed, stored) || isReplacedFact(organisation, fact, listed, hasher)) return "agrees";
  return stored === undefined ? "unknown" : "differs";
}

/** Returns the id of each address's present or former owner, and undefined for an unknown address. */
const listOwnerIds = (row: SheetRow, { people, formerOwners }: RegistrySnapshot): (string | undefined)[] =>
  splitCellList(row.emails.toLowerCase()).map((email) => (people.get(email) ?? formerOwners.get(email))?.id);

function askAbout(
  row: SheetRow,
  { organisation, officers }: UnitWithOfficers,
  { known }: SheetContext,
): IdentityQuestion {
  const join = (texts: readonly (string | undefined)[]) => texts.filter(Boolean).join(" · ");
  const { id, name, registrationNumber, place, representative, phone } = organisation;
  const emails = officers.map(({ email }) => email).join("; ");
  const stored = join([name, registrationNumber, place, representative, phone, emails]);
  const listed = join([row.name, row.number, row.place, row.representative, row.phone, row.emails]);

  const field = `identity-${known.hasher(JSON.stringify([id, stored, listed])).slice(0, 12)}`;
  const answer = (["same", "distinct"] as const).find((one) => one === known.answers.get(field));
  return { field, cell: row.at("name"), name: row.name, stored, listed, answer };
}
