import type { Unit } from "../../../schemas/registry-sheet.ts";
import type { Workbook } from "../../../schemas/papers/workbook.ts";
import { shortDate } from "../../../schemas/values/dates.ts";
import { isKept, keptKinds } from "../organisations/organisation.rules.ts";
import { registryWords } from "../show/registry.messages.ts";
import { type SheetColumn, sheetColumns } from "./read-sheet.rules.ts";
import { sheetTexts } from "./sheet.messages.ts";

const { kinds } = registryWords.vi;

/** The list of cooperatives to be filled in, with a guide, and choices where there are any. */
export const listWorkbook = (units: readonly Unit[], provinces: readonly string[]): Workbook => {
  const columns = sheetColumns.map((column) => sheetTexts.heads[column]);
  const { heads, example } = sheetTexts;
  const kept = keptKinds.map((kind) => kinds[kind]);
  const longer = Math.max(kept.length, provinces.length);
  const choice = (column: SheetColumn, letter: string, count: number) => ({
    column: sheetColumns.indexOf(column),
    from: `'${sheetTexts.choices}'!$${letter}$2:$${letter}$${count + 1}`,
  });
  return {
    sheets: [
      {
        name: sheetTexts.list,
        notes: [],
        columns,
        rows: units
          .filter(({ organisation }) => isKept(organisation))
          .toSorted((one, two) => collator.compare(nameOf(one), nameOf(two)))
          .map(rowOf),
        choices: [choice("kind", "A", kept.length), choice("province", "B", provinces.length)],
      },
      {
        name: sheetTexts.guide,
        notes: sheetTexts.notes,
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
          ],
        ],
      },
      {
        name: sheetTexts.choices,
        notes: [],
        columns: [heads.kind, heads.province],
        rows: Array.from({ length: longer }, (_, at) => [kept[at] ?? null, provinces[at] ?? null]),
      },
    ],
  };
};

const collator = new Intl.Collator("vi");

const nameOf = ({ organisation: { province, name } }: Unit) => `${province} ${name}`;

const rowOf = ({ organisation, officers }: Unit) => {
  const { id, kind, name, registrationNumber = null, province, place = null, until } = organisation;
  return [
    id,
    kinds[kind],
    name,
    registrationNumber,
    province,
    place,
    until === undefined ? null : shortDate(until),
    officers.map((officer) => officer.name).join("; "),
    officers.map(({ email }) => email).join("; "),
  ];
};
