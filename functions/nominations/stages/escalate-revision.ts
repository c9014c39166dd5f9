import { EscalateStageInput, EscalateStageOutput } from "../../../schemas/runtime/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { step } from "../../platform/step.ts";
import { handleStageTimeout } from "./wait.ts";

/**
 * A cooperative gets three extensions. After that the nomination lapses, and a new one may be
 * started.
 */
const extensionPolicy = { workingDays: 5, maxExtensions: 3 };

const dependencies = [providers.clock, providers.nominations];

/** Workflow step that extends an overdue revision, or lets it lapse after the last extension. */
const escalateRevision =
  (deps: DepsFrom<typeof dependencies>) =>
  (input: EscalateStageInput): Promise<EscalateStageOutput> =>
    handleStageTimeout(deps)(input, extensionPolicy);

export const handler = step({
  name: "escalate-revision",
  input: EscalateStageInput,
  output: EscalateStageOutput,
  run: inject(dependencies, escalateRevision),
});
