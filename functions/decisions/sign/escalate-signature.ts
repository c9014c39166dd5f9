import type { Decision } from "../../../schemas/decision.ts";
import { EscalateSignatureInput, EscalateSignatureOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { secondsBetween } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { atWork, dueAfter } from "../../../schemas/values/working-days.ts";
import { step } from "../../platform/step.ts";
import { askingSigner } from "../ask-signer.ts";
import { cancelIfNobodyLeft } from "../end-decision.ts";
import { frozenIn } from "../listed-nominations.ts";

const moreWorkingDays = 5;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * What a workflow whose clock ran out does: a signature that came at the same second wins, a wait
 * that is not yet due goes on, an overdue one is prolonged and asked for anew, one for nobody ends.
 * Never signs by itself.
 */
export const escalateSignature =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ decisionId }: EscalateSignatureInput): Promise<EscalateSignatureOutput> => {
    await cancelIfNobodyLeft(world)(decisionId);
    const decision = await world.decisions.find(decisionId);
    if (!decision) throw new NotFound(decisionId);
    if (decision.state === "cancelled") return { outcome: "cancelled", seconds: 1 };
    if (decision.state !== "waiting") return { outcome: "approved", seconds: 1 };
    const now = world.clock.now();
    // What cannot be signed is not asked for.
    const mayBeSigned = (await frozenIn(world)(decision)).length === 0;
    // A due day ends at midnight; nobody is reminded then.
    const ask = async (overdue: Decision) => {
      const mails = await askingSigner(world)(overdue, true);
      await world.mailer.send(...mails.map((mail) => ({ ...mail, notBefore: atWork(now) })));
    };
    if (decision.due !== undefined && now < decision.due) {
      if (mayBeSigned) await ask(decision);
      return { outcome: "waiting", seconds: secondsBetween(now, decision.due) };
    }
    const due = dueAfter(now, moreWorkingDays);
    const prolonged = await world.decisions.save({ ...decision, due });
    if (mayBeSigned) await ask(prolonged);
    return { outcome: "waiting", seconds: secondsBetween(now, due) };
  };

export const handler = step({
  name: "escalate-signature",
  input: EscalateSignatureInput,
  output: EscalateSignatureOutput,
  run: inject(dependencies, escalateSignature),
});
