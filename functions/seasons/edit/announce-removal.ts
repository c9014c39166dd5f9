import type { Deps } from "#functions/ports/deps.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seasonRemovedMail } from "./season-changes.mails.ts";

type RemovalDeps = Pick<Deps, "clock" | "hasher" | "mailer" | "publicUrl" | "registry">;

export const isRemovedNationalSeason = ({ allianceId, removed }: Season): boolean =>
  allianceId === undefined && removed === true;

/** The season is read again, because a removal is undone if a dossier is submitted at the same moment. */
export async function finishSeasonRemoval(
  deps: RemovalDeps & Pick<Deps, "seatChanges">,
  eventNumber: string,
): Promise<void> {
  const event = await deps.seatChanges.findEvent(Number(eventNumber));
  const seasonId = event?.facts.season;
  if (seasonId === undefined || event?.actor.kind !== "person") return;

  const season = await deps.registry.findSeason(seasonId);
  if (season && isRemovedNationalSeason(season)) await announceRemoval(deps, season, event.actor.personId);
}

/** Tells the reviewers, who were asked to tell their units of the season. Idempotent. */
export async function announceRemoval(deps: RemovalDeps, season: Season, authorId: string): Promise<void> {
  const reviewers = await deps.registry.listHoldersByRole("reviewer", toLocalDate(deps.clock.now()));
  const people = new Map(reviewers.map(({ person }) => [person.id, person]));
  people.delete(authorId);

  const id = `season-removed-${deps.hasher(season.id).slice(0, 16)}`;
  const url = `${deps.publicUrl}${routes.home()}`;
  await deps.mailer.announce([...people.values()].map((to) => seasonRemovedMail(id, season, to, url)));
}
