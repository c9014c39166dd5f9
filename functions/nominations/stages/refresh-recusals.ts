import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { withCurrentRecusals } from "#functions/work/load-recusals.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Id } from "#schemas/primitives.ts";
import { buildNoReviewerAlerts } from "../dossier/recipients.ts";
import { saveEdit } from "../lifecycle/save-nomination.ts";

type RefreshDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

const batchSize = 50;

/**
 * Records which current holders are recused from each pending review, and asks the desk for a
 * reviewer if all of them are. All are compared first, because a write drops the request's cache.
 */
export async function refreshRecusals(deps: RefreshDeps, waiting: readonly Nomination[]): Promise<void> {
  const outdated = await mapInBatches(
    waiting,
    async (nomination) => ((await findChangedReview(deps, nomination)) ? [nomination.id] : []),
    batchSize,
  );
  const alerts = await mapInBatches(outdated.flat(), (id) => retryOnConflict(() => saveRecusals(deps, id)), batchSize);
  await deps.mailer.sendQueued(...alerts.flat());
}

/** Returns a pending review with today's recusals, if they differ from the stored ones. */
export async function findChangedReview(deps: RefreshDeps, nomination: Nomination): Promise<StageRecord | undefined> {
  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  if (stage?.kind !== "review" || stage.answer) return undefined;
  const current = await withCurrentRecusals(deps, nomination, stage);
  return (current.recused ?? []).join() === (stage.recused ?? []).join() ? undefined : current;
}

async function saveRecusals(deps: RefreshDeps, id: Id): Promise<readonly Mail[]> {
  const nomination = await deps.nominations.find(id);
  const stage = nomination && (await findChangedReview(deps, nomination));
  if (!nomination || !stage) return [];
  const mails = await buildNoReviewerAlerts(deps, nomination, stage, `h${stage.version}`);
  await saveEdit(deps, { before: nomination, after: nomination, events: [], stage, mails });
  return mails;
}
