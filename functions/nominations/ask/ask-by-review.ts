import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import type { Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followOne, openedBy } from "../follow-review-link.ts";
import { recusals } from "../recusals.ts";
import { outdated } from "../waiting/waiting.rules.ts";
import { askSomebody } from "./ask-office.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** A reviewer asks by the link of the review: read on GET, sent on POST. */
export const askByReview =
  (world: DepsFrom<typeof dependencies>) =>
  async (
    visit: Pick<Visit, "form" | "frame" | "method" | "params" | "query"> & {
      readonly token: string;
    },
  ): Promise<Reply> => {
    const opened = openedBy(visit.token, visit.params);
    const followed = await followOne(world, opened);
    if (followed.outcome === "dead") return showDeadLink(world)(visit.frame, followed.why);
    const { link } = followed;
    const [nomination, person] = await Promise.all([
      world.nominations.find(link.subjectId),
      world.registry.person(link.personId),
    ]);
    const stage = nomination?.route[nomination.current];
    if (!nomination || !stage || !person) throw new NotFound("review");
    // Whoever may not judge it, or not any more, asks nothing.
    const why = outdated(link, nomination, undefined);
    if (why !== undefined) return showDeadLink(world)(visit.frame, why);
    const isRecused = await recusals(world)(nomination, stage.name);
    if (isRecused(person)) return showDeadLink(world)(visit.frame, "own-matter");
    return askSomebody(world)(
      visit,
      nomination,
      { person, seat: link },
      pathOf(visit.frame).replace(/\/questions$/, ""),
    );
  };

export const handler = page({
  name: "ask-by-review",
  for: "link",
  run: inject(dependencies, askByReview),
});
