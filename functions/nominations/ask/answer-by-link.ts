import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { answerAsked } from "./answer-asked.ts";

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** An officer answers by the link that was mailed: read on GET, sent on POST. */
export const answerByLink =
  (world: DepsFrom<typeof dependencies>) =>
  async (
    visit: Pick<Visit, "form" | "frame" | "method" | "query"> & { readonly token: string },
  ): Promise<Reply> => {
    const followed = await followLink(world)(visit.token, "question");
    if (followed.outcome === "dead") return showDeadLink(world)(visit.frame, followed.why);
    const { link } = followed;
    const [nomination, person] = await Promise.all([
      world.nominations.find(link.subjectId),
      world.registry.person(link.personId),
    ]);
    if (!nomination || !person) throw new NotFound("question");
    return answerAsked(world)(visit, nomination, { person, seat: link });
  };

export const handler = page({
  name: "answer-by-link",
  for: "link",
  run: inject(dependencies, answerByLink),
});
