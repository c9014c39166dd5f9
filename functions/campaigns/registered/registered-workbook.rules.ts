import type { Language } from "../../../schemas/primitives.ts";
import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import type { Workbook } from "../../../schemas/papers/workbook.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { titleNames } from "../aims.rules.ts";
import { registeredWords } from "./registered.messages.ts";

/** The units of an alliance. */
type UnitsOf = { readonly alliance: string; readonly pledges: readonly Pledge[] };

/** Who has registered, and what for, as two tables: units, and their targets. */
export const registeredWorkbook = (
  year: CampaignYear,
  all: readonly UnitsOf[],
  language: Language,
): Workbook => {
  const words = registeredWords[language];
  const notes = [`${words.title(year.year)}: ${year.name}`];
  const units = all.flatMap(({ alliance, pledges }) =>
    pledges.map((pledge) => ({ alliance, pledge })),
  );
  return {
    sheets: [
      {
        name: words.unit,
        notes,
        columns: [
          words.alliance,
          words.unit,
          words.titles,
          words.signed,
          words.position,
          words.day,
          words.lateReason,
        ],
        rows: units.map(({ alliance, pledge }) => {
          const { name, signed, late } = pledge;
          return [
            alliance,
            name,
            titleNames(pledge, language).join("; "),
            signed?.name ?? words.mayStill,
            signed?.position ?? null,
            signed ? { day: dayOf(signed.at) } : null,
            late?.reason ?? null,
          ];
        }),
      },
      {
        name: words.targets,
        notes,
        columns: [words.alliance, words.unit, words.targets, words.figure, words.measure],
        rows: units.flatMap(({ alliance, pledge }) =>
          pledge.targets.map(({ name, figure, unit }) => [
            alliance,
            pledge.name,
            name,
            figure,
            unit,
          ]),
        ),
      },
    ],
  };
};
