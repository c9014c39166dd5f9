import type { Language } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { provinceSeasonMessages } from "./province-season.messages.ts";

type Link = { readonly href: string; readonly title: string; readonly hint?: string };

/** Links a province's work that needs no dossier: giấy khen in the latest season that offers it, and each year's report. */
export function listYearEndLinks(allianceId: string, seasons: readonly Season[], language: Language): Link[] {
  const messages = provinceSeasonMessages[language];
  const commending = seasons.find(({ awards }) => awards.includes("COMMENDATION"));
  return [
    ...(commending
      ? [{ href: `${routes.submissions()}?commend=${commending.id}`, title: messages.commend, hint: commending.name }]
      : []),
    ...[...new Set(seasons.map(({ year }) => year))].map((year) => ({
      href: `${routes.provinceReport()}?alliance=${allianceId}&year=${year}`,
      title: messages.report(year),
    })),
  ];
}

/** Links this year's half-year report, which needs no season of its own, and last year's once an earlier year had one. */
export function listHalfYearLinks(
  allianceId: string,
  seasons: readonly Season[],
  thisYear: number,
  language: Language,
): Link[] {
  const years = seasons.some(({ year }) => year < thisYear) ? [thisYear, thisYear - 1] : [thisYear];
  return years.map((year) => ({
    href: `${routes.provinceReport()}?alliance=${allianceId}&year=${year}&part=H1`,
    title: provinceSeasonMessages[language].halfYearReport(year),
  }));
}
