import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { handleFactConfirmation } from "./check-facts.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * Lets an officer read (GET) and confirm (POST), through an emailed link, a dossier written on the cooperative's
 * behalf.
 */
export async function confirmByLink(
  deps: DepsFrom<typeof dependencies>,
  request: Pick<PageRequest, "pageContext" | "method" | "form" | "query"> & {
    readonly token: string;
  },
): Promise<Reply> {
  const resolved = await resolveLink(deps, request.token, "facts");
  if (resolved.outcome === "dead") return showDeadLink(deps, request.pageContext, resolved.why);
  const { link } = resolved;
  const [nomination, person] = await Promise.all([
    deps.nominations.find(link.subjectId),
    deps.registry.findPerson(link.personId),
  ]);
  if (!nomination?.writing || !person)
    throw new NotFound(`Nomination ${link.subjectId}, its writer or person ${link.personId} was not found`);
  if (nomination.state === "closed") return showDeadLink(deps, request.pageContext, "superseded");
  const filesUrl = `${pagePathname(request.pageContext)}/files`;
  return handleFactConfirmation(deps, request, nomination, { person, seat: link, filesUrl });
}

export const handler = page({
  name: "confirm-by-link",
  for: "link",
  run: inject(dependencies, confirmByLink),
});
