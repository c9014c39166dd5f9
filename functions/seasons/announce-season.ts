import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seasonOpenedMail } from "./edit/season-changes.mails.ts";

type AnnounceDeps = Pick<Deps, "clock" | "hasher" | "mailer" | "publicUrl" | "registrySheets">;

export async function finishSeasonOpening(
  deps: AnnounceDeps & Pick<Deps, "registry" | "seatChanges">,
  eventNumber: string,
): Promise<void> {
  const { season: seasonId, ownedBy } = (await deps.seatChanges.findEvent(Number(eventNumber)))?.facts ?? {};
  if (seasonId === undefined || ownedBy === undefined) return;

  const [season, alliance] = await Promise.all([
    deps.registry.findSeason(seasonId),
    deps.registry.findOrganisation(ownedBy),
  ]);
  if (season && !season.removed && alliance) await announceSeason(deps, season, alliance);
}

/** Tells each officer of a province's active units its season's dates, once. Idempotent. */
export async function announceSeason(
  { clock, hasher, mailer, publicUrl, registrySheets }: AnnounceDeps,
  season: Season,
  alliance: Organisation,
): Promise<void> {
  const units = await registrySheets.listUnits([alliance.province], toLocalDate(clock.now()));
  const officers = units.flatMap(({ hasEnded, officers: held }) => (hasEnded ? [] : held));
  const id = `season-opened-${hasher(season.id).slice(0, 16)}`;
  const url = `${publicUrl}${routes.home()}`;
  const lastDay = { seasonId: season.id, closes: season.closes };
  await mailer.send(
    ...officers.map((to) => ({ ...seasonOpenedMail(id, { season, office: alliance.name, to, url }), lastDay })),
  );
}

/** Rebuilds a queued announcement with the season's present dates. No later email tells an officer without a draft. */
export async function refreshAnnouncement(
  { publicUrl, registry }: Pick<Deps, "publicUrl" | "registry">,
  mail: Mail,
  seasonId: string,
): Promise<Mail | undefined> {
  const [season, to] = await Promise.all([registry.findSeason(seasonId), registry.findPerson(mail.to.personId)]);
  const alliance = season?.allianceId === undefined ? undefined : await registry.findOrganisation(season.allianceId);
  if (!season || !to || !alliance) return undefined;
  const url = `${publicUrl}${routes.home()}`;
  return { ...seasonOpenedMail(mail.id, { season, office: alliance.name, to, url }), id: mail.id, to: mail.to };
}
