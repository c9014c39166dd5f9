import { linkPlace, type Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Person } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { after } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { ownerSeat } from "../../platform/pure/permissions.ts";
import { maybeOnePerson } from "../../platform/pure/same-person.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import { mayEdit } from "../editing.rules.ts";
import { findEditable } from "../find-nomination.ts";
import { toOfficers } from "../tell-people.ts";
import { checkFacts } from "./check-facts.ts";
import { factsAsked } from "./confirm.mails.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

type Asking = DepsFrom<typeof dependencies>;

/**
 * For whoever wrote a dossier: mails its cooperative's officers the link by which they confirm it. For one of
 * them who is signed in: what that link shows.
 */
export const askToConfirm =
  (world: Asking) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { viewer, params, method } = visit;
    const { nomination, seat } = await findEditable(world)(viewer, params["id"]);
    if (!nomination.writing) throw new NotFound("facts");
    const there = `/nominations/${nomination.id}`;
    if (ownerSeat(viewer, nomination)) {
      const { person } = viewer;
      return checkFacts(world)(visit, nomination, { person, seat, filesAt: `${there}/files` });
    }
    if (method === "GET" || !mayEdit(nomination)) return seeOther(there);
    const mails = await asking(world, nomination, viewer.person);
    await world.mailer.send(...mails);
    return seeOther(`${there}?said=${mails.length > 0 ? "asked" : "nobody"}`);
  };

const secondsToConfirm = 60 * 86_400;

/** A link of the own for each officer; whoever wrote it confirms nothing, by whatever account. */
const asking = async (
  world: Asking,
  nomination: Nomination,
  writer: Person,
): Promise<readonly Mail[]> => {
  const seat = { role: "officer", organisationId: nomination.ownerId } as const;
  const link = `${world.publicUrl}/facts/${linkPlace}`;
  const expires = after(world.clock.now(), secondsToConfirm);
  const mails = await toOfficers(world)(nomination, (facts) => ({
    ...factsAsked(facts, { writer: writer.name, link }),
    link: {
      purpose: "facts",
      subjectId: nomination.id,
      occasion: nomination.version,
      ...seat,
      personId: facts.to.id,
      email: facts.to.email,
      expires,
    },
  }));
  return mails.filter(({ to }) => !maybeOnePerson(to, writer));
};

export const handler = page({
  name: "ask-to-confirm",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, askToConfirm),
});
