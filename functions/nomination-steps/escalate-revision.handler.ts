import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { step } from "#functions/serving/step.ts";
import { EscalateStageInput, EscalateStageOutput } from "#schemas/runtime/steps.ts";
import { applyRevisionDeadline } from "./revision-timeout.ts";
import { recordTimeout } from "./stage-timeout.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.nominations,
  providers.registry,
  providers.sessions,
  providers.submissions,
];

/** Workflow step that records an overdue revision, or lets it lapse in the end. */
export async function escalateRevision(
  deps: DepsFrom<typeof dependencies>,
  input: EscalateStageInput,
): Promise<EscalateStageOutput> {
  return applyRevisionDeadline(deps, await recordTimeout(deps, input));
}

export const handler = step({
  name: "escalate-revision",
  input: EscalateStageInput,
  output: EscalateStageOutput,
  run: inject(dependencies, escalateRevision),
});
