import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { EscalateChairInput, EscalateChairOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { after, secondsBetween } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { step } from "../../platform/step.ts";

const dependencies = [providers.clock, providers.mailRecords, providers.sessions];

/**
 * What a workflow does whose chair did not answer in time: a decision that came at the same second
 * wins, then the chair is asked again, and after the last time the tie is left open; a chair whom no
 * mail has reached is asked twice as often. A repeat finds the wait prolonged. Never decides by itself.
 */
export const escalateChair =
  ({ sessions, mailRecords, clock }: DepsFrom<typeof dependencies>) =>
  async ({ sessionId }: EscalateChairInput): Promise<EscalateChairOutput> => {
    const session = await sessions.find(sessionId);
    if (!session) throw new NotFound(sessionId);
    const { chairWait: wait, chairDecision, state } = session;
    if (state !== "tied" || !wait || chairDecision || wait.lapsed !== undefined) {
      return { outcome: "settled" };
    }
    const now = clock.now();
    if (now < wait.due)
      return { outcome: "waiting", secondsToAnswer: secondsBetween(now, wait.due) };
    const mails = await mailRecords.about(sessionId);
    const heard = mails.some(({ kind, state }) => kind === "chair-asked" && state === "sent");
    if (wait.asked >= sessionRules.chairAsked * (heard ? 1 : 2)) {
      await sessions.save({ ...session, chairWait: { ...wait, lapsed: now } });
      return { outcome: "settled" };
    }
    const due = after(now, sessionRules.secondsForChair);
    await sessions.save({ ...session, chairWait: { asked: wait.asked + 1, due } });
    return { outcome: "waiting", secondsToAnswer: secondsBetween(now, due) };
  };

export const handler = step({
  name: "escalate-chair",
  input: EscalateChairInput,
  output: EscalateChairOutput,
  run: inject(dependencies, escalateChair),
});
