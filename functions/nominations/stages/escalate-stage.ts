import { EscalateStageInput, EscalateStageOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { step } from "../../platform/step.ts";
import { escalateWait } from "./wait.ts";

/** A year of reminders for a stage; after that nobody is left who might answer. */
const patience = { workingDays: 5, times: 40 };

const dependencies = [providers.clock, providers.nominations];

/** Gives an overdue stage more time; `Open stage` follows. */
export const escalateStage =
  (world: DepsFrom<typeof dependencies>) =>
  (input: EscalateStageInput): Promise<EscalateStageOutput> =>
    escalateWait(world)(input, patience);

export const handler = step({
  name: "escalate-stage",
  input: EscalateStageInput,
  output: EscalateStageOutput,
  run: inject(dependencies, escalateStage),
});
