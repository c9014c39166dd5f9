import { revisionWorkingDays } from "../../../schemas/catalogue/stages.ts";
import { AwaitRevisionInput, Parked } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { dueAfter } from "../../../schemas/values/working-days.ts";
import { step } from "../../platform/step.ts";
import { returned } from "../nomination.mails.ts";
import { toOfficers } from "../tell-people.ts";
import { openWait } from "./wait.ts";

const dependencies = [
  providers.clock,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** Gives a returned dossier back to the cooperative and tells its officers what is missing. */
export const awaitRevision =
  (world: DepsFrom<typeof dependencies>) =>
  async (input: AwaitRevisionInput): Promise<Parked> => {
    const opened = await openWait(world)(input, ({ ownerId }) => ({
      kind: "revision",
      holder: { role: "officer", organisationId: ownerId },
      due: dueAfter(world.clock.now(), revisionWorkingDays),
    }));
    if (!opened.parked) return { parked: false };
    await world.links.void(input.nominationId, "new-version");
    const { nomination } = opened;
    await world.mailer.send(
      ...(await toOfficers(world)(nomination, (facts) => returned(facts, input.visit))),
    );
    return { parked: true };
  };

export const handler = step({
  name: "await-revision",
  input: AwaitRevisionInput,
  output: Parked,
  run: inject(dependencies, awaitRevision),
});
