import type { Decision } from "../../../schemas/decision.ts";
import type { Person } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { unreachedBy } from "../../platform/mails/unreached.rules.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { askingSigner, signingSeat } from "../ask-signer.ts";
import { ToSignPage, toSignSaid } from "./to-sign.page.tsx";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

type Signing = DepsFrom<typeof dependencies>;

/** More are found when some of these are signed. */
const mostShown = 20;

/**
 * What waits for the signature of whoever is signed in. It is signed by the mailed link alone, for a session says
 * less of who somebody is; on POST that link is mailed again, to nobody else.
 */
export const toSign =
  (world: Signing) =>
  async ({ frame, viewer, method, query, form }: SignedInVisit): Promise<Reply> => {
    const { role, organisationId } = signingSeat;
    if (!seatOf(viewer, [role], organisationId)) throw new Forbidden("sign");
    const now = world.clock.now();
    const [all, inVain] = await Promise.all([
      world.decisions.unfinished(mostShown),
      world.mailRecords.inVain(now),
    ]);
    const waiting = all.filter(({ state }) => state === "waiting");
    if (method === "POST") {
      const decision = waiting.find(({ id }) => id === form.get("decision"));
      return seeOther(`/sign?said=${await mailAgain(world, decision, viewer.person)}`);
    }
    return show(
      ToSignPage({
        frame,
        email: viewer.person.email,
        now,
        waiting: waiting.map((decision) => ({
          decision,
          missed: unreachedBy(inVain.get(decision.id) ?? [], now).find(
            ({ personId }) => personId === viewer.person.id,
          )?.mail,
        })),
        said: toSignSaid.find((one) => one === query.get("said")),
      }),
    );
  };

/** Once an hour, whoever presses the button how often. */
const mailAgain = async (
  world: Signing,
  decision: Decision | undefined,
  { id }: Person,
): Promise<(typeof toSignSaid)[number]> => {
  if (!decision) return "gone";
  const hour = world.clock.now().slice(0, 13).replace("T", "-");
  const mails = await askingSigner(world)(decision, false, `own-${hour}`);
  const own = mails.filter(({ to, link }) => to.personId === id && link !== undefined);
  await world.mailer.send(...own);
  return own.length > 0 ? "sent" : "nobody";
};

export const handler = page({
  name: "to-sign",
  for: "signed-in",
  run: inject(dependencies, toSign),
});
