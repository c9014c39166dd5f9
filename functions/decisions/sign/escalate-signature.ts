import type { Decision } from "../../../schemas/decision.ts";
import { EscalateSignatureInput, EscalateSignatureOutput } from "../../../schemas/runtime/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { secondsBetween } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { nextWorkingTime, dueAfterWorkingDays } from "../../../schemas/values/working-days.ts";
import { step } from "../../platform/step.ts";
import { buildSignatureRequestEmails } from "../ask-signer.ts";
import { cancelIfNoAwardeesLeft } from "../end-decision.ts";
import { loadFrozenAwardees } from "../listed-nominations.ts";

const extensionWorkingDays = 5;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * Handles a timeout of the wait for a signature. A signature that arrived meanwhile wins, a wait
 * that is not yet due continues, an overdue one is extended with a reminder, and a decision without
 * awardees is cancelled. Never signs automatically.
 */
export const escalateSignature =
  (deps: DepsFrom<typeof dependencies>) =>
  async ({ decisionId }: EscalateSignatureInput): Promise<EscalateSignatureOutput> => {
    await cancelIfNoAwardeesLeft(deps)(decisionId);
    const decision = await deps.decisions.find(decisionId);
    if (!decision) throw new NotFound(decisionId);
    if (decision.state === "cancelled") return { outcome: "cancelled", seconds: 1 };
    if (decision.state !== "waiting") return { outcome: "approved", seconds: 1 };
    const now = deps.clock.now();
    // Send no reminder while a frozen awardee blocks the signing.
    const canBeSigned = (await loadFrozenAwardees(deps)(decision)).length === 0;
    // Due dates expire at midnight, so the email is deferred to working hours.
    const sendReminder = async (overdue: Decision) => {
      const mails = await buildSignatureRequestEmails(deps)(overdue, true);
      await deps.mailer.send(
        ...mails.map((mail) => ({ ...mail, notBefore: nextWorkingTime(now) })),
      );
    };
    if (decision.due !== undefined && now < decision.due) {
      if (canBeSigned) await sendReminder(decision);
      return { outcome: "waiting", seconds: secondsBetween(now, decision.due) };
    }
    const due = dueAfterWorkingDays(now, extensionWorkingDays);
    const extended = await deps.decisions.save({ ...decision, due });
    if (canBeSigned) await sendReminder(extended);
    return { outcome: "waiting", seconds: secondsBetween(now, due) };
  };

export const handler = step({
  name: "escalate-signature",
  input: EscalateSignatureInput,
  output: EscalateSignatureOutput,
  run: inject(dependencies, escalateSignature),
});
