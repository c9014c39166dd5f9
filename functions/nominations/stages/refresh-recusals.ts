import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { withCurrentRecusals } from "#functions/work/load-recusals.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { areOnePerson } from "#schemas/rules/registry/independence.rules.ts";
import { listPrincipalIds } from "#schemas/rules/registry/own-case.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { buildNoReviewerAlerts } from "../dossier/recipients.ts";
import { saveEdit } from "../lifecycle/save-nomination.ts";
import { reviewingRoles } from "./pending-work.ts";

export type RefreshRecusalsDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** The reads of one batch share their table requests. */
export const recusalBatchSize = 50;

/**
 * Call it after a change to these people's seats or records. It also reaches the reviewers who count
 * as one person with them, by their former or present records, or who stand in for them.
 */
export async function refreshRecusalsOfPeople(deps: RefreshRecusalsDeps, people: readonly Person[]): Promise<void> {
  const { clock, registry } = deps;
  const ids = people.map(({ id }) => id);
  const [stored, reviewers] = await Promise.all([
    registry.findPeople(ids),
    registry.listNonOfficerHolders(toLocalDate(clock.now()), ({ role }) => reviewingRoles.includes(role)),
  ]);
  const affected = reviewers.filter(
    ({ person, role }) =>
      [...people, ...stored].some((one) => areOnePerson(one, person)) ||
      listPrincipalIds([role]).some((id) => ids.includes(id)),
  );
  await refreshRecusalsAtSeats(deps, [...new Map(affected.map(({ role }) => [seatKey(role), role])).values()]);
}

export async function refreshRecusalsAtSeats(deps: RefreshRecusalsDeps, seats: readonly Seat[]): Promise<void> {
  const held = await mapInBatches(seats, (seat) =>
    listAllPages((cursor) => deps.nominations.listByHolder(seat, cursor)),
  );
  await refreshRecusals(deps, held.flat());
}

/**
 * Records which current holders are recused from each pending review, and asks the desk for a
 * reviewer if all of them are. Returns the nominations as stored. All are compared first, because a
 * write drops the request's cache.
 */
export async function refreshRecusals(
  deps: RefreshRecusalsDeps,
  waiting: readonly Nomination[],
): Promise<Nomination[]> {
  const changed = await mapInBatches(waiting, (nomination) => findChangedReview(deps, nomination), recusalBatchSize);
  const results = await mapInBatches(
    [...waiting.entries()],
    async ([index, nomination]) =>
      (changed[index] && (await retryOnConflict(() => saveRecusals(deps, nomination.id)))) ?? { nomination, mails: [] },
    recusalBatchSize,
  );
  await deps.mailer.sendQueued(...results.flatMap(({ mails }) => mails));
  return results.map(({ nomination }) => nomination);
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

async function saveRecusals(
  deps: RefreshRecusalsDeps,
  id: Id,
): Promise<{ readonly nomination: Nomination; readonly mails: readonly Mail[] } | undefined> {
  const nomination = await deps.nominations.find(id);
  const stage = nomination && (await findChangedReview(deps, nomination));
  if (!nomination || !stage) return undefined;
  const mails = await buildNoReviewerAlerts(deps, nomination, stage, `h${stage.version}`);
  return {
    nomination: await saveEdit(deps, { before: nomination, after: nomination, events: [], stage, mails }),
    mails,
  };
}
