import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { step } from "#functions/serving/step.ts";
import { chairPolicy } from "#schemas/catalogue/reminder-policy.ts";
import { EscalateChairInput, EscalateChairOutput } from "#schemas/runtime/steps.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import type { ChairWait } from "#schemas/votes/session-actions.ts";
import { nextChairStepAt, tieBreakDue } from "./chair.rules.ts";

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
  const { chairWait: wait, chairDecision, state } = session;
  if (state !== "tied" || !wait || chairDecision || wait.lapsed !== undefined) {
    return { outcome: "settled" };
  }
  const now = clock.now();
  const waitFor = (next: ChairWait) =>
    ({
      outcome: "waiting",
      secondsToAnswer: Math.max(secondsBetween(now, nextChairStepAt(next)), minWaitSeconds),
    }) as const;
  if (now < nextChairStepAt(wait))
    return { outcome: "waiting", secondsToAnswer: secondsBetween(now, nextChairStepAt(wait)) };
  const { chairId, silentIds = [] } = wait;
  const mails = await mailRecords.listBySubject(sessionId);
  const wasDelivered = mails.some(
    ({ kind, state, personId }) => kind === "chair-asked" && state === "sent" && !silentIds.includes(personId),
  );
  const isLastRequest = wait.asked >= (chairPolicy.reminders + 1) * (wasDelivered ? 1 : 2);
  if (isLastRequest && chairId === undefined) {
    await sessions.save({ ...session, chairWait: { ...wait, lapsed: now } });
    return { outcome: "settled" };
  }
  const next =
    isLastRequest && chairId !== undefined
      ? { asked: 1, due: tieBreakDue(now), silentIds: [...silentIds, chairId] }
      : { ...wait, asked: wait.asked + 1 };
  await sessions.save({ ...session, chairWait: next });
  return waitFor(next);
}

export const handler = step({
  name: "escalate-chair",
  input: EscalateChairInput,
  output: EscalateChairOutput,
  run: inject(dependencies, escalateChair),
});
