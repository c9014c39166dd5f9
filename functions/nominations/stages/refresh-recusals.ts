import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { withCurrentRecusals } from "#functions/who-may-act/recusals.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Id } from "#schemas/primitives.ts";
import { identitiesOf } from "#schemas/rules/registry/independence.rules.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { buildNoReviewerAlerts } from "../dossier/recipients.ts";
import { saveEdit } from "../lifecycle/save-nomination.ts";
import { isInReview } from "./desk-actions.rules.ts";
import { reviewingRoles } from "./pending-work.ts";

export type RefreshRecusalsDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** The reads of one batch share their table requests. */
export const recusalBatchSize = 50;

/**
 * Call it after a change to these people's seats or records. It refreshes their units' dossiers and the reviews at
 * their seats, and the same for anyone whom they stand in for. Stored recusals serve only the lists: an appraisal's own
 * page checks today's registry.
 */
export async function refreshRecusalsOfPeople(deps: RefreshRecusalsDeps, personIds: readonly string[]): Promise<void> {
  const { nominations, registry } = deps;
  const loadTerms = async (ids: readonly string[]) => (await mapInBatches(ids, registry.listTermsByPerson)).flat();
  const [people, ownTerms] = await Promise.all([registry.findPeople(personIds), loadTerms(personIds)]);
  const principalIds = people.flatMap(identitiesOf).filter((id) => !personIds.includes(id));
  const terms = [...ownTerms, ...(await loadTerms(principalIds))];
  const seats = new Map(terms.map((term) => [seatKey(term), term]));
  const lists = await mapInBatches([...seats.values()], async (seat) => {
    if (seat.role === "officer") return nominations.listAllByOwner(seat.organisationId);
    return reviewingRoles.includes(seat.role) ? listAllPages((cursor) => nominations.listByHolder(seat, cursor)) : [];
  });
  const waiting = lists.flat().filter(isInReview);
  await refreshRecusals(deps, [...new Map(waiting.map((one) => [one.id, one])).values()]);
}

/** Refreshes one nomination's recusals, and returns it as stored. */
export async function refreshReview(deps: RefreshRecusalsDeps, nomination: Nomination): Promise<Nomination> {
  if (!(await findChangedReview(deps, nomination))) return nomination;
  await refreshRecusals(deps, [nomination]);
  return (await deps.nominations.find(nomination.id)) ?? nomination;
}

/**
 * Records which current holders are recused from each pending review, and asks the desk for a reviewer if all of them
 * are. All are compared first, because a write drops the request's cache.
 */
export async function refreshRecusals(deps: RefreshRecusalsDeps, waiting: readonly Nomination[]): Promise<void> {
  const outdated = await mapInBatches(
    waiting,
    async (nomination) => ((await findChangedReview(deps, nomination)) ? [nomination.id] : []),
    recusalBatchSize,
  );
  const alerts = await mapInBatches(
    outdated.flat(),
    (id) => retryOnConflict(() => saveRecusals(deps, id)),
    recusalBatchSize,
  );
  await deps.mailer.sendQueued(...alerts.flat());
}

/** Returns a pending review with today's recusals, if they differ from the stored ones. */
export async function findChangedReview(
  deps: RefreshRecusalsDeps,
  nomination: Nomination,
): Promise<StageRecord | undefined> {
  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  if (stage?.kind !== "review" || stage.answer) return undefined;
  const current = await withCurrentRecusals(deps, nomination, stage);
  return (current.recused ?? []).join() === (stage.recused ?? []).join() ? undefined : current;
}

async function saveRecusals(deps: RefreshRecusalsDeps, id: Id): Promise<readonly Mail[]> {
  const nomination = await deps.nominations.find(id);
  const stage = nomination && (await findChangedReview(deps, nomination));
  if (!nomination || !stage) return [];
  const mails = await buildNoReviewerAlerts(deps, nomination, stage, `h${stage.version}`);
  await saveEdit(deps, { before: nomination, after: nomination, events: [], stage, mails });
  return mails;
}
