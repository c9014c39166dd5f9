import {
  clock,
  digester,
  links,
  mailer,
  nominations,
  publicUrl,
  registry,
} from "../../adapters/real-world.ts";
import { given } from "../../frame/given.ts";
import { page, type Visit } from "../../frame/page.ts";
import { NotFound } from "../../frame/pure/errors.ts";
import type { Reply } from "../../frame/reply.ts";
import type { World } from "../../world.ts";
import { showDeadLink } from "../../frame/links/dead-link.ts";
import { followLink } from "../../frame/links/follow-link.ts";
import { checkFacts } from "./check-facts.ts";

/** What was written for a cooperative, by the link mailed to its officer: read on GET, answered on POST. */
export const confirmByLink =
  (
    world: Pick<
      World,
      "clock" | "digester" | "links" | "mailer" | "nominations" | "publicUrl" | "registry"
    >,
  ) =>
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
  run: given({ clock, digester, links, mailer, nominations, publicUrl, registry }, confirmByLink),
});
