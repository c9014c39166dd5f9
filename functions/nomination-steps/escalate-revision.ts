import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { step } from "#functions/serving/step.ts";
import { EscalateStageInput, EscalateStageOutput } from "#schemas/runtime/steps.ts";
import { handleStageTimeout } from "./wait.ts";

const dependencies = [providers.clock, providers.decisions, providers.nominations];

/** Workflow step that records an overdue revision, or lets it lapse in the end. */
function escalateRevision(
  deps: DepsFrom<typeof dependencies>,
  input: EscalateStageInput,
): Promise<EscalateStageOutput> {
  return handleStageTimeout(deps, input);
}

export const handler = step({
  name: "escalate-revision",
  input: EscalateStageInput,
  output: EscalateStageOutput,
  run: inject(dependencies, escalateRevision),
});
