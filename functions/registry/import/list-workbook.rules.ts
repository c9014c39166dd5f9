import type { Workbook } from "#schemas/documents/workbook.ts";
import type { UnitWithOfficers } from "#schemas/registry/registry-sheet.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { compareNames, compareUnitNames } from "#schemas/values/name-order.ts";
import { isEditableOrganisation, editableOrganisationKinds } from "../organisations/organisation.rules.ts";
import { registryMessages } from "../registry.messages.ts";
import { type SheetColumn, sheetColumns } from "./read-sheet.rules.ts";
import { cooperativeSheetText } from "./workbook.messages.ts";

const { kinds } = registryMessages.vi;

/** Builds the editable workbook of cooperatives, with a guide sheet and drop-down lists for kind and province. */
export function buildCooperativesWorkbook(
  units: readonly UnitWithOfficers[],
  provinces: readonly string[],
  blocs: readonly Cluster[] = [],
): Workbook {
  const blocOf = new Map(blocs.flatMap((bloc) => bloc.members.map((id) => [id, bloc])));
  const columns = sheetColumns.map((column) => cooperativeSheetText.heads[column]);
  const { heads, example } = cooperativeSheetText;
  const kindNames = editableOrganisationKinds.map((kind) => kinds[kind]);
  const choiceRowCount = Math.max(kindNames.length, provinces.length);
  const dropDown = (column: SheetColumn, letter: string, count: number) => ({
    column: sheetColumns.indexOf(column),
    from: `'${cooperativeSheetText.choices}'!$${letter}$2:$${letter}$${count + 1}`,
  });
  return {
    sheets: [
      {
        name: cooperativeSheetText.list,
        notes: [],
        columns,
        rows: units
          .filter(({ organisation }) => isEditableOrganisation(organisation))
          .toSorted(
            ({ organisation: a }, { organisation: b }) =>
              compareNames(a.province, b.province) || compareUnitNames(a.name, b.name),
          )
          .map((unit) => [
            ...toRow(unit),
            ...toBlocCells(unit.organisation.id, blocOf.get(unit.organisation.id)),
            unit.organisation.representative ?? null,
            unit.organisation.phone ?? null,
          ]),
        choices: [dropDown("kind", "A", kindNames.length), dropDown("province", "B", provinces.length)],
      },
      {
        name: cooperativeSheetText.guide,
        notes: cooperativeSheetText.notes,
        columns,
        rows: [
          [
            "",
            kinds.cooperative,
            example.name,
            example.number,
            provinces[0] ?? "",
            example.place,
            "",
            example.officers,
            example.emails,
            example.bloc,
            cooperativeSheetText.roles.leader,
          ],
        ],
      },
      {
        name: cooperativeSheetText.choices,
        notes: [],
        columns: [heads.kind, heads.province],
        rows: Array.from({ length: choiceRowCount }, (_, index) => [
          kindNames[index] ?? null,
          provinces[index] ?? null,
        ]),
      },
    ],
  };
}

function toRow({ organisation, officers }: UnitWithOfficers) {
  const { id, kind, name, registrationNumber = null, province, place = null, until } = organisation;
  return [
    id,
    kinds[kind],
    name,
    registrationNumber,
    province,
    place,
    until === undefined ? null : formatShortDate(until),
    officers.map((officer) => officer.name).join("; "),
    officers.map(({ email }) => email).join("; "),
  ];
}

function toBlocCells(id: string, bloc: Cluster | undefined): (string | null)[] {
  if (!bloc) return [null, null];
  const role = (["leader", "deputy"] as const).find((name) => bloc[name] === id) ?? "member";
  return [bloc.name, cooperativeSheetText.roles[role]];
}
