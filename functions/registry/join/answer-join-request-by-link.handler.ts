import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { isEndedByAddressChange } from "#schemas/rules/registry/address.rules.ts";
import { answerJoinRequest } from "./answer-request.ts";

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** Handles the emailed link to a cooperative's join request: GET shows the request, POST answers it once. */
export async function answerJoinRequestByLink(
  deps: DepsFrom<typeof dependencies>,
  request: Pick<PageRequest, "pageContext" | "method" | "form"> & { readonly token: string },
): Promise<Reply> {
  const link = await deps.links.find(request.token);
  if (link?.purpose !== "unit") throw new NotFound("Join request link was not found");

  const { registry } = deps;
  const [unit, person] = await Promise.all([
    registry.findOrganisation(link.subjectId),
    registry.findPerson(link.personId),
  ]);
  if (person && isEndedByAddressChange(link, person)) return showDeadLink(deps, request.pageContext, "address-changed");

  // Every recipient can see the outcome of an answered request, even after the link expires.
  if (!unit?.joining?.answer) {
    const resolved = await resolveLink(deps, request.token, "unit");
    if (resolved.outcome === "dead") return showDeadLink(deps, request.pageContext, resolved.why);

    // A request that was edited after the link was sent may now belong to another province.
    const wasEdited = link.occasion !== unit?.joining?.version;
    if (wasEdited) return showDeadLink(deps, request.pageContext, "new-version");
  }

  return answerJoinRequest(deps, request, unit, person && { person, seat: link });
}

export const handler = page({
  name: "answer-join-request-by-link",
  for: "link",
  takesAnswers: true,
  run: inject(dependencies, answerJoinRequestByLink),
});
