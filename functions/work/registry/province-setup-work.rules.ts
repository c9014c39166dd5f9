import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Obligation } from "#schemas/work/obligation.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";

/** The two steps of a province's setup that only its reviewer can take. */
export function provinceSetupWork(
  { allianceId, seasons, year, blocs }: WorkRecords["provinceSetup"],
  now: Instant,
): Obligation<"firstBlocs" | "firstSeason">[] {
  const request = {
    subject: { id: allianceId, name: "" },
    responsible: [{ role: "reviewer", organisationId: allianceId }],
    since: now,
    digest: "never",
  } as const;
  const openSeason = {
    ...request,
    kind: "firstSeason",
    href: `${routes.provinceSeasons()}?alliance=${allianceId}`,
  } as const;
  // A province that gives only commendations needs no bloc.
  const formBlocs = {
    ...request,
    kind: "firstBlocs",
    href: blocsPath({ allianceId, year }),
    isOptional: true,
  } as const;

  const isBetweenSeasons = seasons.length > 0 && seasons.every(({ closes }) => closes < toLocalDate(now));
  const lacksBlocs = !isBetweenSeasons && blocs.every(({ dissolved }) => dissolved);
  return [...(seasons.length === 0 ? [openSeason] : []), ...(lacksBlocs ? [formBlocs] : [])];
}
