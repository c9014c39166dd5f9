import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Person, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { hasGroupVotes, leaderSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { usesBlocs } from "../province-season.rules.ts";
import { newPlacesMail } from "./season-changes.mails.ts";
import { setsCurrentPlaces } from "./season-log.rules.ts";

type PlacesDeps = Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry" | "seatChanges">;

/**
 * Tells the leaders of a season's clusters or blocs that an edit changed its places. Only the sweep calls it, so that
 * they learn it together with the returned units, and never of a mistake that was corrected at once. Idempotent.
 */
export async function announcePlaces(deps: PlacesDeps, eventNumber: string): Promise<void> {
  const event = await deps.seatChanges.findEvent(Number(eventNumber));
  const seasonId = event?.facts.season;
  if (seasonId === undefined || event?.actor.kind !== "person") return;

  const season = await deps.registry.findSeason(seasonId);
  if (!season || !offersPlaces(season) || !setsCurrentPlaces(event.facts, season)) return;

  const leaders = await loadLeadersById(deps, season);
  leaders.delete(event.actor.personId);

  const url = `${deps.publicUrl}${routes.home()}`;
  await deps.mailer.send(...[...leaders.values()].map((to) => newPlacesMail(`places-${eventNumber}`, season, to, url)));
}

const offersPlaces = (season: Season): boolean => hasGroupVotes(season) && !season.removed && usesBlocs(season);

async function loadLeadersById({ clock, registry }: PlacesDeps, season: Season): Promise<Map<string, Person>> {
  const today = toLocalDate(clock.now());
  const clusters = await registry.listClusters(season.year, season.allianceId);
  const holders = await mapInBatches(clusters, (cluster) => registry.listSeatHolders(leaderSeat(cluster), today));
  return new Map(holders.flat().map(({ person }) => [person.id, person]));
}
