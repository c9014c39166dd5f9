import type { Decision } from "../../../schemas/decision.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { newestMails } from "../../platform/mails/unreached.rules.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { askingSigner } from "../ask-signer.ts";
import { findDecision } from "../find-decision.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * Asks the chairman again, once a day: that it was done is written first, on the condition that nothing has changed
 * since the form was shown.
 */
export const remindSigner =
  (world: DepsFrom<typeof dependencies>) =>
  async ({
    viewer,
    params,
    form,
  }: Pick<SignedInVisit, "viewer" | "params" | "form">): Promise<Reply> => {
    const { decision } = await findDecision(world)(viewer, params["id"]);
    const back = (said: "before" | "changed" | "reminded") =>
      seeOther(`/decisions/${decision.id}?said=${said}`);
    const { state, version, remindedAt } = decision;
    if (state !== "waiting" || form.get("form") !== String(version)) return back("changed");
    const today = dayOf(world.clock.now());
    if (
      remindedAt !== undefined &&
      dayOf(remindedAt) === today &&
      !(await cameBack(world, decision))
    )
      return back("before");
    try {
      const mails = await askingSigner(world)(decision, true, `m${version}`);
      await world.decisions.save({ ...decision, remindedAt: world.clock.now() }, mails);
      await world.mailer.sendWritten(...mails);
      return back("reminded");
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
      return back("changed");
    }
  };

/** The address may have been mended since. */
const cameBack = async (
  { mailRecords }: Pick<World, "mailRecords">,
  { id }: Decision,
): Promise<boolean> =>
  newestMails(await mailRecords.about(id)).some(({ state }) => state === "bounced");

export const handler = page({
  name: "remind-signer",
  for: "signed-in",
  run: inject(dependencies, remindSigner),
});
