import { buildSignatureRequestMails } from "#functions/decisions/sign/ask-signer.ts";
import { signingSeat } from "#functions/decisions/sign/signature-work.rules.ts";
import { buildNoReviewerAlerts } from "#functions/nominations/dossier/recipients.ts";
import { loadRecusedHolders } from "#functions/nominations/stages/recusals.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { sendDailyDigestNow, type DailyDigestDeps } from "#functions/work/digest/send-daily-digest.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";

/**
 * Number of pending nominations and decisions sent to a seat's new holder (`asked`), and the number
 * beyond the per-request limit (`left`).
 */
export type ForwardedWork = { readonly asked: number; readonly left: number };

/** Limit per kind of email, so that one request finishes before its timeout. */
const maxMailsPerRequest = 100;

const batchSize = 50;

/**
 * Notifies a seat's new holder, and only them, of all its pending work. The previous holder's links
 * are already void, because they name a person who no longer holds the seat. Pass `occasion` to
 * resend the list when the recipient cannot open today's email.
 */
export async function forwardPendingWork(
  deps: DailyDigestDeps & Pick<Deps, "decisions" | "mode">,
  seat: Seat,
  newHolder: Person,
  occasion?: string,
  /**
   * Whether to request a decision's signature. By default, as for a successor, all are requested.
   */
  shouldRequestSignature: (decisionId: Id) => Promise<boolean> = () => Promise.resolve(true),
): Promise<ForwardedWork> {
  const waiting = await loadHeldNominations(deps, seat);
  await refreshRecusals(deps, waiting);
  await sendDailyDigestNow(deps, newHolder, occasion);
  const unsigned = await loadUnsignedDecisions(deps, seat);
  await mapInBatches(unsigned.slice(0, maxMailsPerRequest), async (decision) => {
    if (await shouldRequestSignature(decision.id))
      await deps.mailer.send(...filterMailsFor(newHolder, await buildSignatureRequestMails(deps, decision, true)));
  });
  const left = Math.max(0, unsigned.length - maxMailsPerRequest);
  return { asked: waiting.length + unsigned.length - left, left };
}

/**
 * Other holders of the seat were already notified. Recusal emails are kept, because they tell the
 * desk when no one may answer.
 */
const filterMailsFor = ({ id }: Person, mails: readonly Mail[]): Mail[] =>
  mails.filter(({ to, kind }) => to.personId === id || kind.endsWith("-recused"));

/**
 * Records which current holders are recused from each pending review, and asks the desk for a
 * reviewer if all of them are. All are compared first, because a write drops the request's cache.
 */
async function refreshRecusals(deps: DailyDigestDeps, waiting: readonly Nomination[]): Promise<void> {
  const outdated = await mapInBatches(
    waiting,
    async (nomination) => ((await findChangedReview(deps, nomination)) ? [nomination.id] : []),
    batchSize,
  );
  const alerts = await mapInBatches(outdated.flat(), (id) => retryOnConflict(() => saveRecusals(deps, id)), batchSize);
  // The sweep sends the rest from the outbox.
  await mapInBatches(alerts.flat().slice(0, maxMailsPerRequest), (mail) => deps.mailer.sendQueued(mail));
}

/** Returns a pending review with today's recusals, if they differ from the stored ones. */
async function findChangedReview(deps: DailyDigestDeps, nomination: Nomination): Promise<StageRecord | undefined> {
  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  if (stage?.kind !== "review" || stage.answer) return undefined;
  const recused = await loadRecusedHolders(deps, nomination, stage.stage, stage.holder);
  return recused.join() === (stage.recused ?? []).join() ? undefined : { ...stage, recused };
}

async function saveRecusals(deps: DailyDigestDeps, id: Id): Promise<readonly Mail[]> {
  const nomination = await deps.nominations.find(id);
  const stage = nomination && (await findChangedReview(deps, nomination));
  if (!nomination || !stage) return [];
  const mails = await buildNoReviewerAlerts(deps, nomination, stage, `h${stage.version}`);
  await deps.nominations.save({ before: nomination, after: nomination, events: [], stage, mails });
  return mails;
}

const loadUnsignedDecisions = async ({ decisions }: Pick<Deps, "decisions">, seat: Seat): Promise<Decision[]> => {
  const isSigningSeat = seat.role === signingSeat.role && seat.organisationId === signingSeat.organisationId;
  if (!isSigningSeat) return [];
  return (await decisions.listUnfinished()).filter(({ state }) => state === "waiting");
};

const loadHeldNominations = async ({ nominations }: Pick<Deps, "nominations">, seat: Seat): Promise<Nomination[]> => {
  const held: Nomination[] = [];
  for (const isVote of [false, true]) {
    let cursor: string | undefined;
    do {
      const page = await nominations.listByHolder(seat, cursor, isVote);
      held.push(...page.items);
      cursor = page.next;
    } while (cursor !== undefined);
  }
  return held;
};
