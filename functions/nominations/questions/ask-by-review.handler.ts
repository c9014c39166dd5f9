import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { loadRecusalCheck } from "#functions/who-may-act/recusals.ts";
import { resolveLinkToReview, type ReviewParams, reviewAddressFromParams } from "../review/resolve-review-link.ts";
import { outdatedLinkReason } from "../stages/waiting.rules.ts";
import { askUnitOrOffice } from "./ask-office.ts";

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
 * Lets a reviewer ask the unit or an outside office a question through the review link: the form on GET, sending on
 * POST.
 */
export async function askByReview(
  deps: DepsFrom<typeof dependencies>,
  request: Pick<PageRequest<ReviewParams>, "form" | "pageContext" | "method" | "params" | "query"> & {
    readonly token: string;
  },
): Promise<Reply> {
  const address = reviewAddressFromParams(request.token, request.params);
  const resolved = await resolveLinkToReview(deps, address);
  if (resolved.outcome === "dead") return showDeadLink(deps, request.pageContext, resolved.why);

  const { link } = resolved;
  const [nomination, person] = await Promise.all([
    deps.nominations.find(link.subjectId),
    deps.registry.findPerson(link.personId),
  ]);
  const stage = nomination?.route[nomination.current];
  if (!nomination || !stage || !person)
    throw new NotFound(`Nomination ${link.subjectId}, its current stage or reviewer ${link.personId} was not found`);

  // A reviewer whose link is outdated, or who is recused, may not ask.
  const outdatedReason = outdatedLinkReason(link, nomination, undefined);
  if (outdatedReason !== undefined) return showDeadLink(deps, request.pageContext, outdatedReason);
  const isRecused = await loadRecusalCheck(deps, nomination, stage.name);
  if (isRecused(person)) return showDeadLink(deps, request.pageContext, "own-matter");

  const reviewPath = pagePathname(request.pageContext).replace(/\/questions$/, "");
  return askUnitOrOffice(deps, request, nomination, { person, seat: link }, reviewPath);
}

export const handler = page({
  name: "ask-by-review",
  for: "link",
  run: inject(dependencies, askByReview),
});
