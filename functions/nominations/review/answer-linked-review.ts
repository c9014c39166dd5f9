import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { followReviews } from "../follow-review-link.ts";
import { reviewPathOfLink } from "../waiting/waiting.rules.ts";
import { AnswerRefusedPage } from "./answer-refused.page.tsx";
import { reviewDossier } from "./review-dossier.ts";

/**
 * Records an answer posted to the link itself, as clients of the first release do. It counts for
 * the one review that the link was emailed about, never for whatever waits now: a repeated request
 * must not approve a dossier that the reviewer has not seen.
 */
export const answerLinkedReview =
  (deps: Parameters<typeof reviewDossier>[0]) =>
  async (request: Visit & { readonly token: string }): Promise<Reply> => {
    const link = await deps.links.find(request.token);
    if (link?.purpose !== "review") throw new NotFound("link");
    const reviewPath = reviewPathOfLink(link);
    if (reviewPath === undefined) {
      const followed = await followReviews(deps)(request.token);
      return followed.outcome === "dead"
        ? showDeadLink(deps)(request.frame, followed.why)
        : show(AnswerRefusedPage({ frame: request.frame }), 409);
    }
    const [nomination = "", seen = ""] = reviewPath.split("/");
    return reviewDossier(deps)({
      ...request,
      params: { nomination, seen },
      frame: { ...request.frame, path: `/review/${request.token}/${reviewPath}` },
    });
  };

export const handler = page({
  name: "answer-linked-review",
  for: "link",
  run: inject(
    [
      providers.clock,
      providers.executions,
      providers.links,
      providers.mailer,
      providers.nominations,
      providers.publicUrl,
      providers.registry,
    ],
    answerLinkedReview,
  ),
});
