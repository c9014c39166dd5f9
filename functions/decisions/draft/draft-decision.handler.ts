import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { AwardCodeSchema } from "#schemas/catalogue-codes.ts";
import { Id, Slug } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { parseDecisionId } from "./decision-id.rules.ts";
import { draftDecisionForGroup } from "./draft-group.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.nominations,
  providers.registry,
];

/**
 * Handles the desk's form that drafts a decision for waiting nominations. A duplicate submission creates no second
 * decision.
 */
export async function draftDecision(
  deps: DepsFrom<typeof dependencies>,
  { seat, form, pageContext }: Pick<AuthorisedRequest, "seat" | "form" | "pageContext">,
): Promise<Reply> {
  const season = Slug.safeParse(form.get("season"));
  const award = AwardCodeSchema.safeParse(form.get("award"));
  const id = parseDecisionId(form.get("decision"));
  const before = Id.optional().safeParse(form.get("before") ?? undefined);
  if (!season.success || !before.success || !award.success || id === undefined) {
    throw new InvalidInput('Form field "season", "award", "decision" or "before" is invalid');
  }

  const { personId, role, organisationId } = seat;
  const outcome = await draftDecisionForGroup(deps, {
    id,
    seasonId: season.data,
    award: award.data,
    before: before.data,
    after: form.get("after") ?? undefined,
    actor: { kind: "person", personId, role, organisationId },
  });
  const origin = findRemedyReturn(pageContext, outcome === "drafted" ? "drafted" : "notDrafted");
  return seeOther(origin ?? `${routes.decisions()}?result=${outcome === "drafted" ? "drafted" : "nothing"}`);
}

export const handler = page({
  name: "draft-decision",
  for: audiences.desk,
  run: inject(dependencies, draftDecision),
});
