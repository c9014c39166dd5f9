import { listProvinceOfficers } from "#functions/campaigns/announcements/province-officers.ts";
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
  const officers = await listProvinceOfficers({ clock, registrySheets }, alliance.province);
  const id = `season-opened-${hasher(season.id).slice(0, 16)}`;
  const url = `${publicUrl}${routes.home()}`;
  const lastDay = { seasonId: season.id, closes: season.closes };
  await mailer.announce(
    officers.map(({ person: to }) => ({
      ...seasonOpenedMail(id, { season, office: alliance.name, to, url }),
      lastDay,
    })),
  );
}

/**
 * Rebuilds a queued announcement with the season's present dates, because no later email tells an officer without a
 * draft. Returns undefined if the season is removed or closed.
 */
export async function refreshAnnouncement(
  { clock, publicUrl, registry }: Pick<Deps, "clock" | "publicUrl" | "registry">,
  mail: Mail,
  seasonId: string,
): Promise<Mail | undefined> {
  const [season, to] = await Promise.all([registry.findSeason(seasonId), registry.findPerson(mail.to.personId)]);
  if (!season || season.removed || season.closes < toLocalDate(clock.now())) return undefined;

  const alliance = season.allianceId === undefined ? undefined : await registry.findOrganisation(season.allianceId);
  if (!to || !alliance) return undefined;
  const url = `${publicUrl}${routes.home()}`;
  return { ...seasonOpenedMail(mail.id, { season, office: alliance.name, to, url }), id: mail.id, to: mail.to };
}
