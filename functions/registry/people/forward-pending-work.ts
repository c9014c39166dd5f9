import type { Decision } from "../../../schemas/decision.ts";
import type { Mail } from "../../../schemas/messaging/mail.ts";
import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Person, Seat } from "../../../schemas/registry/registry.ts";
import { buildSignatureRequestEmails } from "../../decisions/sign/ask-signer.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { loadRecusedHolders } from "../../nominations/stages/recusals.ts";
import { buildNoReviewerAlerts } from "../../nominations/dossier/recipients.ts";
import type { Deps } from "../../ports/deps.ts";
import { signingSeat } from "../../decisions/sign/signature-work.rules.ts";
import { sendDigestNow, type DailyDigestDeps } from "../../work/digest/send-digest.ts";

/**
 * Number of pending nominations and decisions sent to a seat's new holder (`asked`), and the number
 * beyond the per-request limit (`left`).
 */
export type ForwardedWork = { readonly asked: number; readonly left: number };

/** Limit per kind of item, so that one request finishes before its timeout. */
const maxItemsPerRequest = 100;

/**
 * Notifies a seat's new holder, and only them, of all its pending work. The previous holder's links
 * are already void, because they name a person who no longer holds the seat. Pass `occasion` to
 * resend the list when the recipient cannot open today's email.
 */
export async function forwardPendingWork(
  deps: DailyDigestDeps & Pick<Deps, "decisions">,
  seat: Seat,
  newHolder: Person,
  occasion?: string,
  /**
   * Whether to request a decision's signature. By default, as for a successor, all are requested.
   */
  shouldRequestSignature: (decisionId: Id) => Promise<boolean> = () => Promise.resolve(true),
): Promise<ForwardedWork> {
  const waiting = await loadHeldNominations(deps, seat);
  await mapInBatches(waiting.slice(0, maxItemsPerRequest), (nomination) =>
    markRecused(deps, nomination, seat),
  );
  await sendDigestNow(deps, newHolder, occasion);
  const unsigned = await loadUnsignedDecisions(deps, seat);
  await mapInBatches(unsigned.slice(0, maxItemsPerRequest), async (decision) => {
    if (await shouldRequestSignature(decision.id))
      await deps.mailer.send(
        ...filterMailsFor(newHolder, await buildSignatureRequestEmails(deps, decision, true)),
      );
  });
  const asked =
    Math.min(waiting.length, maxItemsPerRequest) + Math.min(unsigned.length, maxItemsPerRequest);
  return { asked, left: waiting.length + unsigned.length - asked };
}

/**
 * Other holders of the seat were already notified. Recusal emails are kept, because they tell the
 * desk when no one may answer.
 */
const filterMailsFor = ({ id }: Person, mails: readonly Mail[]): Mail[] =>
  mails.filter(({ to, kind }) => to.personId === id || kind.endsWith("-recused"));

/**
 * Records which current holders are recused from a pending review, and asks the desk for a reviewer
 * if all of them are.
 */
const markRecused = async (
  deps: DailyDigestDeps,
  nomination: Nomination,
  seat: Seat,
): Promise<void> => {
  const { nominations, mailer } = deps;
  const stage = await nominations.findStage(nomination.id, nomination.visit);
  if (stage?.kind !== "review" || stage.answer) return;
  const recused = await loadRecusedHolders(deps, nomination, stage.stage, seat);
  if (recused.join() === (stage.recused ?? []).join()) return;
  const marked = { ...stage, recused };
  const mails = await buildNoReviewerAlerts(deps, nomination, marked, `h${stage.version}`);
  await nominations.save({
    before: nomination,
    after: nomination,
    events: [],
    stage: marked,
    mails,
  });
  await mailer.sendQueued(...mails);
};

const loadUnsignedDecisions = async (
  { decisions }: Pick<Deps, "decisions">,
  seat: Seat,
): Promise<Decision[]> => {
  const isSigningSeat =
    seat.role === signingSeat.role && seat.organisationId === signingSeat.organisationId;
  if (!isSigningSeat) return [];
  return (await decisions.listUnfinished()).filter(({ state }) => state === "waiting");
};

const loadHeldNominations = async (
  { nominations }: Pick<Deps, "nominations">,
  seat: Seat,
): Promise<Nomination[]> => {
  const held: Nomination[] = [];
  for (const isVote of [false, true]) {
    let cursor: string | undefined;
    do {
      const page = await nominations.listByHolder(seat, cursor, isVote);
      held.push(...page.items);
      cursor = page.next;
    } while (cursor !== undefined && held.length < 10 * maxItemsPerRequest);
  }
  return held;
};
