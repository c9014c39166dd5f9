import { showDeadLink } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { reviewPathOfLink } from "../stages/waiting.rules.ts";
import { AnswerRefusedPage } from "./answer-refused.page.tsx";
import { resolveReviewerLink } from "./resolve-review-link.ts";
import { reviewDossier, reviewProviders } from "./serve-review.ts";

type LinkRequest = PageRequest & { readonly token: string };

/**
 * Records an answer posted to the link itself, as clients of the first release do. It applies to the one review that
 * the link was emailed about, never to whatever is pending now: a repeated request must not approve a dossier that the
 * reviewer has not seen.
 */
export async function answerLinkedReview(deps: DepsFrom<typeof reviewProviders>, request: LinkRequest): Promise<Reply> {
  const link = await deps.links.find(request.token);
  if (link?.purpose !== "review") throw new NotFound("No review link was found for the token");

  const reviewPath = reviewPathOfLink(link);
  if (reviewPath === undefined) return refuseAnswer(deps, request);

  const [nomination = "", seen = ""] = reviewPath.split("/");
  const pageContext = { ...request.pageContext, path: routes.reviewNomination(request.token, reviewPath) };
  return reviewDossier(deps, { ...request, params: { nomination, seen }, pageContext });
}

/** A link that was not emailed about one review has nothing to which the answer could apply. */
async function refuseAnswer(
  deps: DepsFrom<typeof reviewProviders>,
  { pageContext, token }: LinkRequest,
): Promise<Reply> {
  const resolved = await resolveReviewerLink(deps, token);
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  return htmlReply(pageContext, AnswerRefusedPage, {}, 409);
}

export const handler = page({
  name: "answer-linked-review",
  for: "link",
  run: inject(reviewProviders, answerLinkedReview),
});
