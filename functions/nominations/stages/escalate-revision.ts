import { EscalateStageInput, EscalateStageOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { step } from "../../platform/step.ts";
import { escalateWait } from "./wait.ts";

/** A cooperative gets more time three times; then the nomination lapses and may be made anew. */
const patience = { workingDays: 5, times: 3 };

const dependencies = [providers.clock, providers.nominations];

/** Gives the officers of a returned dossier more time, or closes what nobody completes. */
const escalateRevision =
  (world: DepsFrom<typeof dependencies>) =>
  (input: EscalateStageInput): Promise<EscalateStageOutput> =>
    escalateWait(world)(input, patience);

export const handler = step({
  name: "escalate-revision",
  input: EscalateStageInput,
  output: EscalateStageOutput,
  run: inject(dependencies, escalateRevision),
});
