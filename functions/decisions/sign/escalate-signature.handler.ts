import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { step } from "#functions/serving/step.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import { EscalateSignatureInput, EscalateSignatureOutput } from "#schemas/runtime/steps.ts";
import { isUnsigned } from "../external/signing.rules.ts";
import { cancelIfNoAwardeesLeft } from "../record/end-decision.ts";
import { signatureTimeoutSeconds } from "../record/signature-timeout.rules.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.links,
  providers.nominations,
];

/**
 * Handles a timeout of the wait for a signature. A signature that arrived meanwhile wins, and a decision without
 * awardees is cancelled. Otherwise the wait continues under the same deadline, while the sweep sends the reminders.
 * Never signs automatically.
 */
export async function escalateSignature(
  deps: DepsFrom<typeof dependencies>,
  { decisionId }: EscalateSignatureInput,
): Promise<EscalateSignatureOutput> {
  await cancelIfNoAwardeesLeft(deps, decisionId);
  const decision = await deps.decisions.find(decisionId);
  if (!decision) throw new NotFound(decisionId);
  if (decision.state === "cancelled") return { outcome: "cancelled", seconds: 1 };
  if (!isUnsigned(decision)) return { outcome: "approved", seconds: 1 };

  const due = signatureDue(decision);
  const hasRenewedDue = decision.due !== undefined && decision.due > due;
  if (hasRenewedDue || !decision.hasTimedOut) await deps.decisions.save({ ...decision, due, hasTimedOut: true });
  return { outcome: "waiting", seconds: signatureTimeoutSeconds(due, deps.clock.now()) };
}

export const handler = step({
  name: "escalate-signature",
  input: EscalateSignatureInput,
  output: EscalateSignatureOutput,
  run: inject(dependencies, escalateSignature),
});
