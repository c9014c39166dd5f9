import { EscalateStageInput, EscalateStageOutput } from "../../../schemas/runtime/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { step } from "../../platform/step.ts";
import { handleStageTimeout } from "./wait.ts";

/** Close to a year of extensions, after which no answer can be expected. */
const extensionPolicy = { workingDays: 5, maxExtensions: 40 };

const dependencies = [providers.clock, providers.nominations];

/** Workflow step that extends an overdue stage. `Open stage` runs next. */
export const escalateStage =
  (deps: DepsFrom<typeof dependencies>) =>
  (input: EscalateStageInput): Promise<EscalateStageOutput> =>
    handleStageTimeout(deps)(input, extensionPolicy);

export const handler = step({
  name: "escalate-stage",
  input: EscalateStageInput,
  output: EscalateStageOutput,
  run: inject(dependencies, escalateStage),
});
