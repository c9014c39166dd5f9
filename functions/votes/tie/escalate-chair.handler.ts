import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { step } from "#functions/serving/step.ts";
import { chairPolicy } from "#schemas/catalogue/reminder-policy.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { EscalateChairInput, EscalateChairOutput } from "#schemas/runtime/steps.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import type { ChairWait } from "#schemas/votes/session-actions.ts";
import { awaitsTieBreak, nextChairStepAt, tieBreakDue } from "./chair.rules.ts";

/** Keeps an outage from sending all the reminders at once. */
const minWaitSeconds = 86_400;

const dependencies = [providers.clock, providers.mailRecords, providers.sessions];

/**
 * Workflow step for a chair who has not answered. A decision that arrived in the meantime wins. Otherwise the chair is
 * reminded, and after the last reminder the tie passes to the next chair. A chair whom no email reached is asked twice
 * as often. Idempotent, and never breaks the tie itself.
 */
export async function escalateChair(
  { sessions, mailRecords, clock }: DepsFrom<typeof dependencies>,
  { sessionId }: EscalateChairInput,
): Promise<EscalateChairOutput> {
  const session = await sessions.find(sessionId);
  if (!session) throw new NotFound(`Session ${sessionId} was not found`);

  const wait = session.chairWait;
  if (!wait || !awaitsTieBreak(session)) return { outcome: "settled" };

  const now = clock.now();
  const stepAt = nextChairStepAt(wait);
  if (now < stepAt) return { outcome: "waiting", secondsToAnswer: secondsBetween(now, stepAt) };

  const mails = await mailRecords.listBySubject(sessionId);
  const next = advanceWait(wait, mails, now);
  await sessions.save({ ...session, chairWait: next });
  if (next.lapsed !== undefined) return { outcome: "settled" };

  return { outcome: "waiting", secondsToAnswer: Math.max(secondsBetween(now, nextChairStepAt(next)), minWaitSeconds) };
}

/** Returns the wait after its next step: one more request, the turn of the next chair, or its lapse. */
function advanceWait(wait: ChairWait, mails: readonly MailRecord[], now: Instant): ChairWait {
  const { asked, chairId, silentIds = [] } = wait;
  const wasDelivered = mails.some(
    ({ kind, state, personId }) => kind === "chair-asked" && state === "sent" && !silentIds.includes(personId),
  );
  const maxRequests = (chairPolicy.reminders + 1) * (wasDelivered ? 1 : 2);

  if (asked < maxRequests) return { ...wait, asked: asked + 1 };
  if (chairId === undefined) return { ...wait, lapsed: now };
  return { asked: 1, due: tieBreakDue(now), silentIds: [...silentIds, chairId] };
}

export const handler = step({
  name: "escalate-chair",
  input: EscalateChairInput,
  output: EscalateChairOutput,
  run: inject(dependencies, escalateChair),
});
