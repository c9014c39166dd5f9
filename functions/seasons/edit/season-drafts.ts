import { offersAward } from "#functions/nominations/eligibility/eligibility.rules.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { findWriterSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { announcePlaces } from "./announce-places.ts";
import { newLastDayMail } from "./season-changes.mails.ts";

type DraftDeps = Pick<Deps, "clock" | "hasher" | "mailer" | "nominations" | "publicUrl" | "registry">;

export const listDrafts = ({ nominations }: Pick<Deps, "nominations">, season: Season): Promise<ListedNomination[]> =>
  listAllPages((cursor) => nominations.listByStage(season.id, "draft", { limit: 200, cursor }));

const listOfficers = ({ clock, registry }: DraftDeps, organisationId: string) =>
  registry.listSeatHolders({ role: "officer", organisationId }, toLocalDate(clock.now()));

/** A later change of the last day has its own follow-up, and its own author. */
export async function finishRescheduling(
  deps: DraftDeps & Pick<Deps, "seatChanges">,
  eventNumber: string,
): Promise<void> {
  // An edit has only one follow-up, and may have changed the places too.
  await announcePlaces(deps, eventNumber);

  const event = await deps.seatChanges.findEvent(Number(eventNumber));
  const seasonId = event?.facts.season;
  if (seasonId === undefined || event?.actor.kind !== "person") return;

  const season = await deps.registry.findSeason(seasonId);
  if (!season || season.removed || season.closes !== event.facts.closes) return;
  await announceLastDay(deps, season, event.actor.personId);
}

/** Tells the reviewers and the authors of the drafts that existed at the change, once each. Idempotent. */
export async function announceLastDay(deps: DraftDeps, season: Season, authorId: string): Promise<void> {
  const now = deps.clock.now();
  const drafts = (await listDrafts(deps, season)).filter(
    ({ award, createdAt }) => offersAward(season, award) && createdAt <= (season.rescheduledAt ?? now),
  );
  const ownerIds = new Set(drafts.map(({ ownerId }) => ownerId));
  const officers = await mapInBatches([...ownerIds], (id) => listOfficers(deps, id));
  const reviewers = (await deps.registry.listHoldersByRole("reviewer", toLocalDate(now))).filter(
    ({ role }) => (season.allianceId ?? role.organisationId) === role.organisationId,
  );
  const writerIds = drafts.flatMap(({ writing }) => writing?.personId ?? []);
  const writers = await loadPeopleWho(deps, writerIds, (one) => drafts.some((draft) => findWriterSeat(one, draft)));
  const holders = [...reviewers, ...officers.flat()].map(({ person }) => person);
  const people = new Map([...holders, ...writers].map((person) => [person.id, person]));
  people.delete(authorId);
  const id = `last-day-${deps.hasher(`${season.id} ${season.closes} ${season.rescheduledAt}`).slice(0, 16)}`;
  const mails = [...people.values()].map((to) => ({
    ...newLastDayMail(id, season, to, `${deps.publicUrl}${routes.home()}`),
    lastDay: { seasonId: season.id, closes: season.closes },
  }));
  await deps.mailer.announce(mails);
}
