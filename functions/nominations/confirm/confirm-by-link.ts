import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { checkFacts } from "./check-facts.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** What was written for a cooperative, by the link mailed to its officer: read on GET, answered on POST. */
export const confirmByLink =
  (world: DepsFrom<typeof dependencies>) =>
  async (
    visit: Pick<Visit, "frame" | "method" | "form" | "query"> & { readonly token: string },
  ): Promise<Reply> => {
    const followed = await followLink(world)(visit.token, "facts");
    if (followed.outcome === "dead") return showDeadLink(world)(visit.frame, followed.why);
    const { link } = followed;
    const [nomination, person] = await Promise.all([
      world.nominations.find(link.subjectId),
      world.registry.person(link.personId),
    ]);
    if (!nomination?.writing || !person) throw new NotFound("facts");
    if (nomination.state === "closed") return showDeadLink(world)(visit.frame, "superseded");
    const filesAt = `/facts/${visit.token}/files`;
    return checkFacts(world)(visit, nomination, { person, seat: link, filesAt });
  };

export const handler = page({
  name: "confirm-by-link",
  for: "link",
  run: inject(dependencies, confirmByLink),
});
