import type { Deps } from "#functions/ports/deps.ts";
import type { ExecutionStatus } from "#functions/ports/workflows.ts";
import type { Decision } from "#schemas/decision.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import { signatureTimeoutSeconds } from "./signature-timeout.rules.ts";

/** Starts a decision's missing execution, or the next one. Throws `StaleWrite` if the decision has changed. */
export async function restartDecisionWorkflow(
  { clock, decisions, executions }: Pick<Deps, "clock" | "decisions" | "executions">,
  decision: Decision,
  status: ExecutionStatus,
): Promise<void> {
  // Save the run count first: if the start fails, the next sweep finds the execution absent and starts it.
  const next = status === "absent" ? decision : await decisions.save({ ...decision, runs: (decision.runs ?? 1) + 1 });
  await executions.startDecision(next, signatureTimeoutSeconds(signatureDue(decision), clock.now()));
}
