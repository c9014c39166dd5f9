import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { signPledge } from "./sign-pledge.ts";

const dependencies = [providers.clock, providers.links, providers.mailer, providers.publicUrl, providers.registry];

/** Handles an alliance's emailed registration link: GET shows the pledge, POST signs it. */
export async function registerByLink(
  deps: DepsFrom<typeof dependencies>,
  request: Pick<PageRequest, "form" | "pageContext" | "method" | "query"> & {
    readonly token: string;
  },
): Promise<Reply> {
  const resolved = await resolveLink(deps, request.token, "pledge");
  if (resolved.outcome === "dead") return showDeadLink(deps, request.pageContext, resolved.why);
  const { subjectId, organisationId, personId } = resolved.link;
  const [years, unit, person] = await Promise.all([
    deps.registry.listCampaignYears(),
    deps.registry.findOrganisation(organisationId),
    deps.registry.findPerson(personId),
  ]);
  const year = years.find(({ id }) => id === subjectId);
  if (!year || !unit || !person)
    throw new NotFound(`Campaign year ${subjectId}, or the organisation or person of its pledge link, was not found`);
  return signPledge(deps, request, { year, unit, person });
}

export const handler = page({
  name: "register-by-link",
  for: "link",
  run: inject(dependencies, registerByLink),
});
