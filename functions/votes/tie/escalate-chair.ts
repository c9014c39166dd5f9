import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { EscalateChairInput, EscalateChairOutput } from "../../../schemas/runtime/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { addSeconds, secondsBetween } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { step } from "../../platform/step.ts";

const dependencies = [providers.clock, providers.mailRecords, providers.sessions];

/**
 * Workflow step for a chair who missed the deadline. A decision that arrived in the meantime wins.
 * Otherwise the deadline is extended so that the chair is asked again, and after the last request
 * the tie is left undecided. A chair whom no email reached is asked twice as many times.
 * Idempotent, and never breaks the tie itself.
 */
export const escalateChair =
  ({ sessions, mailRecords, clock }: DepsFrom<typeof dependencies>) =>
  async ({ sessionId }: EscalateChairInput): Promise<EscalateChairOutput> => {
    const session = await sessions.find(sessionId);
    if (!session) throw new NotFound(`Session ${sessionId} was not found`);
    const { chairWait: wait, chairDecision, state } = session;
    if (state !== "tied" || !wait || chairDecision || wait.lapsed !== undefined) {
      return { outcome: "settled" };
    }
    const now = clock.now();
    if (now < wait.due)
      return { outcome: "waiting", secondsToAnswer: secondsBetween(now, wait.due) };
    const mails = await mailRecords.listBySubject(sessionId);
    const wasDelivered = mails.some(
      ({ kind, state }) => kind === "chair-asked" && state === "sent",
    );
    if (wait.asked >= sessionRules.maxChairRequests * (wasDelivered ? 1 : 2)) {
      await sessions.save({ ...session, chairWait: { ...wait, lapsed: now } });
      return { outcome: "settled" };
    }
    const due = addSeconds(now, sessionRules.secondsForChair);
    await sessions.save({ ...session, chairWait: { asked: wait.asked + 1, due } });
    return { outcome: "waiting", secondsToAnswer: secondsBetween(now, due) };
  };

export const handler = step({
  name: "escalate-chair",
  input: EscalateChairInput,
  output: EscalateChairOutput,
  run: inject(dependencies, escalateChair),
});
