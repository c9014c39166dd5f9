import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { answerRequest } from "./answer-request.ts";

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** A cooperative's request by mailed link: shown on GET, answered on POST, once. */
export const answerByLink =
  (world: DepsFrom<typeof dependencies>) =>
  async (
    visit: Pick<Visit, "frame" | "method" | "form"> & { readonly token: string },
  ): Promise<Reply> => {
    const link = await world.links.find(visit.token);
    if (link?.purpose !== "unit") throw new NotFound("link");
    const { registry } = world;
    const [unit, person] = await Promise.all([
      registry.organisation(link.subjectId),
      registry.person(link.personId),
    ]);
    // What was answered is told to everybody who was asked, however old the link is.
    if (!unit?.joining?.answer) {
      const followed = await followLink(world)(visit.token, "unit");
      // A request that was corrected since may be another province's.
      const why =
        followed.outcome === "dead"
          ? followed.why
          : link.occasion === unit?.joining?.version
            ? undefined
            : "new-version";
      if (why !== undefined) return showDeadLink(world)(visit.frame, why);
    }
    return answerRequest(world)(visit, unit, person && { person, seat: link });
  };

export const handler = page({
  name: "answer-by-link",
  for: "link",
  run: inject(dependencies, answerByLink),
});
