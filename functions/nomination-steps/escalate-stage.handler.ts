import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { step } from "#functions/serving/step.ts";
import { EscalateStageInput, EscalateStageOutput } from "#schemas/runtime/steps.ts";
import { applyDeadline, recordTimeout } from "./stage-timeout.ts";

const dependencies = [providers.clock, providers.decisions, providers.nominations, providers.sessions];

/** Workflow step that records a missed deadline, or lets the stage lapse in the end. */
export async function escalateStage(
  deps: DepsFrom<typeof dependencies>,
  input: EscalateStageInput,
): Promise<EscalateStageOutput> {
  return applyDeadline(deps, await recordTimeout(deps, input));
}

export const handler = step({
  name: "escalate-stage",
  input: EscalateStageInput,
  output: EscalateStageOutput,
  run: inject(dependencies, escalateStage),
});
