import type { Workbook } from "#schemas/documents/workbook.ts";
import type { Language } from "#schemas/primitives.ts";
import type { CampaignYear, Pledge } from "#schemas/registry/pledge.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { pledgedTitleNames } from "../pledge-format.rules.ts";
import { pledgeMessages } from "../pledge.messages.ts";
import { registeredMessages } from "./registered.messages.ts";

type AlliancePledges = { readonly alliance: string; readonly pledges: readonly Pledge[] };

/** Builds the workbook of campaign registrations, with one sheet of units and one of their targets. */
export function buildRegistrationsWorkbook(
  year: CampaignYear,
  pledgesByAlliance: readonly AlliancePledges[],
  language: Language,
): Workbook {
  const messages = registeredMessages[language];
  const notes = [`${messages.title(year.year)}: ${year.name}`];
  const units = pledgesByAlliance.flatMap(({ alliance, pledges }) => pledges.map((pledge) => ({ alliance, pledge })));
  return {
    sheets: [
      {
        name: messages.unit,
        notes,
        columns: [
          messages.alliance,
          messages.unit,
          messages.titles,
          messages.signed,
          messages.position,
          messages.day,
          messages.lateReason,
          pledgeMessages[language].enteredBy,
        ],
        rows: units.map(({ alliance, pledge }) => {
          const { name, signed, late } = pledge;
          return [
            alliance,
            name,
            pledgedTitleNames(pledge, language).join("; "),
            signed?.name ?? messages.admittedUnsigned,
            signed?.position ?? null,
            signed ? { day: toLocalDate(signed.at) } : null,
            late?.reason ?? null,
            pledge.enteredBy ?? null,
          ];
        }),
      },
      {
        name: messages.targets,
        notes,
        columns: [messages.alliance, messages.unit, messages.targets, messages.figure, messages.measure],
        rows: units.flatMap(({ alliance, pledge }) =>
          pledge.targets.map(({ name, figure, unit }) => [alliance, pledge.name, name, figure, unit]),
        ),
      },
    ],
  };
}
