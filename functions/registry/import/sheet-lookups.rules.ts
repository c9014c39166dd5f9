import type { Person } from "../../../schemas/registry/registry.ts";
import { type Organisation } from "../../../schemas/registry/registry.ts";
import type { UnitWithOfficers } from "../../../schemas/registry/registry-sheet.ts";
import { editableOrganisationKinds } from "../organisations/organisation.rules.ts";
import {
  normaliseProvince,
  normaliseRegistrationNumber,
  normaliseUnitName,
} from "../../../schemas/values/normalise-text.ts";
import { hasOnlyName } from "./office-list.rules.ts";
import type { SheetRow } from "./read-sheet.rules.ts";
import { trackRowsAbove } from "./rows-above.rules.ts";

/** The registry data that an uploaded spreadsheet is validated against. */
export type RegistrySnapshot = {
  /** Every active organisation in the provinces that the uploader manages. */
  readonly units: readonly UnitWithOfficers[];
  /** People by email address; includes at least everyone that the sheet names. */
  readonly people: ReadonlyMap<string, Person>;
  /** Ids of the people who review, vote or decide. */
  readonly officeHolderIds: ReadonlySet<string>;
  readonly provinces: readonly string[];
  /** The province of a new unit whose row names none. */
  readonly homeProvince?: string | undefined;
  readonly kinds: Readonly<Record<Organisation["kind"], string>>;
  readonly today: string;
  /** Id of the person who assigns the roles. */
  readonly by: string;
  /** Id generators for new units and new people. */
  readonly nextUnitId: () => string;
  readonly personId: () => string;
};

/** Builds the key that matches units by province and normalised name. */
export const nameKey = (province: string, name: string) => `${province} ${normaliseUnitName(name)}`;
/** Builds the key that matches units by province and registration number. */
export const numberKey = (province: string, number: string) =>
  `${province} ${normaliseRegistrationNumber(number)}`;

/** Memoises a lookup: tens of thousands of rows share only a few distinct values. */
const memoise = <Value>(compute: (text: string) => Value) => {
  const cache = new Map<string, { readonly value: Value }>();
  return (text: string): Value => {
    const found = cache.get(text) ?? { value: compute(text) };
    cache.set(text, found);
    return found.value;
  };
};

/** Builds the lookup maps used to validate an imported spreadsheet against the registry. */
export const buildLookups = (
  rows: readonly SheetRow[],
  { units, kinds, provinces }: RegistrySnapshot,
) => ({
  parseKind: memoise((text) =>
    editableOrganisationKinds.find((kind) => normaliseKind(kinds[kind]) === normaliseKind(text)),
  ),
  parseProvince: memoise((text) =>
    provinces.find((province) => normaliseProvince(province) === normaliseProvince(text)),
  ),
  byId: new Map(units.map((unit) => [unit.organisation.id, unit])),
  byName: Map.groupBy(
    units.map(({ organisation }) => organisation),
    ({ province, name }) => nameKey(province, name),
  ),
  byNumber: new Map(
    units.flatMap(({ organisation }) =>
      organisation.registrationNumber === undefined
        ? []
        : [
            [
              numberKey(organisation.province, organisation.registrationNumber),
              organisation,
            ] as const,
          ],
    ),
  ),
  idsInSheet: new Set(rows.map(({ id }) => id)),
  hasFullRows: rows.some((row) => !hasOnlyName(row)),
  idsSeen: new Set<string>(),
  listRowsAbove: trackRowsAbove(),
  numbersSeen: new Set<string>(),
});

const normaliseKind = (text: string): string =>
  normaliseUnitName(text)
    .replace("lien hiep", "lh")
    .replace(/^quy (?:tin dung(?: nhan dan)?|tdnd)$/u, "qtdnd")
    .replaceAll(" ", "");
