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
import { newLastDayMail } from "./season-changes.mails.ts";

type DraftDeps = Pick<Deps, "clock" | "hasher" | "mailer" | "nominations" | "publicUrl" | "registry">;

export const listDrafts = ({ nominations }: Pick<Deps, "nominations">, season: Season): Promise<ListedNomination[]> =>
  listAllPages((cursor) => nominations.listByStage(season.id, "draft", { limit: 200, cursor }));

const listOfficers = ({ clock, registry }: DraftDeps, organisationId: string) =>
  registry.listSeatHolders({ role: "officer", organisationId }, toLocalDate(clock.now()));

/** Tells the reviewers and the authors of drafts, once each. Idempotent. */
export async function announceLastDay(deps: DraftDeps, season: Season, authorId: string): Promise<void> {
  const now = deps.clock.now();
  const drafts = (await listDrafts(deps, season)).filter(({ award }) => offersAward(season, award));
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
  await deps.mailer.send(...mails);
}
