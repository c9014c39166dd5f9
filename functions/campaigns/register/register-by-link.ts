import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { signPledge } from "./sign-pledge.ts";

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
];

/** An alliance registers by the link that was mailed to it: read on GET, signed on POST. */
export const registerByLink =
  (world: DepsFrom<typeof dependencies>) =>
  async (
    visit: Pick<Visit, "form" | "frame" | "method" | "query"> & { readonly token: string },
  ): Promise<Reply> => {
    const followed = await followLink(world)(visit.token, "pledge");
    if (followed.outcome === "dead") return showDeadLink(world)(visit.frame, followed.why);
    const { subjectId, organisationId, personId } = followed.link;
    const [years, unit, person] = await Promise.all([
      world.registry.campaignYears(),
      world.registry.organisation(organisationId),
      world.registry.person(personId),
    ]);
    const year = years.find(({ id }) => id === subjectId);
    if (!year || !unit || !person) throw new NotFound("campaign");
    return signPledge(world)(visit, { year, unit, person });
  };

export const handler = page({
  name: "register-by-link",
  for: "link",
  run: inject(dependencies, registerByLink),
});
