import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { keeperSeat, ownerSeat } from "../../platform/pure/permissions.ts";
import type { Reply } from "../../platform/reply.ts";
import { findReadable } from "../find-nomination.ts";
import { answerAsked } from "./answer-asked.ts";
import { askSomebody } from "./ask-office.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** The questions of a nomination for who is signed in: its officers answer, its province and the desk ask. */
export const askOrAnswer =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { viewer, params } = visit;
    const nomination = await findReadable(world)(viewer, params["id"]);
    const { person } = viewer;
    const officer = ownerSeat(viewer, nomination);
    if (officer) return answerAsked(world)(visit, nomination, { person, seat: officer });
    const seat = keeperSeat(viewer, nomination.allianceId);
    if (!seat) throw new NotFound("nomination");
    return askSomebody(world)(visit, nomination, { person, seat }, `/nominations/${nomination.id}`);
  };

export const handler = page({
  name: "ask-or-answer",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, askOrAnswer),
});
