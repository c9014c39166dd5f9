import { Parked, RequestSignatureInput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { step } from "../../platform/step.ts";
import { askingSigner } from "../ask-signer.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * Parks the workflow's token on the decision and asks the chairman. Safe to repeat: the newest token
 * is kept, and a decision that was signed or cancelled in the meantime resumes its workflow at once.
 */
export const requestSignature =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ decisionId, taskToken }: RequestSignatureInput): Promise<Parked> => {
    const decision = await world.decisions.find(decisionId);
    if (!decision) throw new NotFound(decisionId);
    if (decision.state !== "waiting") {
      const outcome = decision.state === "cancelled" ? "cancelled" : "approved";
      await world.executions.resume(taskToken, { outcome });
      return { parked: false };
    }
    const parked = await world.decisions.save({ ...decision, taskToken });
    await world.mailer.send(...(await askingSigner(world)(parked, false)));
    return { parked: true };
  };

export const handler = step({
  name: "request-signature",
  input: RequestSignatureInput,
  output: Parked,
  run: inject(dependencies, requestSignature),
});
