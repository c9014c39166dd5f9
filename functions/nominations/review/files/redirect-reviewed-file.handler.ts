import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadReviewingSeats, loadPendingWork } from "../../stages/pending-work.ts";
import { buildReviewPath, reviewPathOfLink } from "../../stages/waiting.rules.ts";
import { loadReview } from "../load-review.ts";
import { resolveReviewerLink, reviewAddressFromPath } from "../resolve-review-link.ts";

type LinkRequest = Pick<PageRequest<{ file: string }>, "pageContext" | "params"> & {
  readonly token: string;
};

const dependencies = [providers.clock, providers.links, providers.nominations, providers.registry];

/** Redirects the first release's URL of a reviewed file, which names no nomination, to the current URL. */
export async function redirectReviewedFile(
  deps: DepsFrom<typeof dependencies>,
  { token, params, pageContext }: LinkRequest,
): Promise<Reply> {
  const link = await deps.links.find(token);
  if (link?.purpose !== "review") throw new NotFound("No review link was found for the token");
  const fileId = params.file;
  const ownPath = reviewPathOfLink(link);
  const resolved =
    ownPath === undefined
      ? await resolveReviewerLink(deps, token)
      : await loadReview(deps, reviewAddressFromPath(token, ownPath));
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const reviewPath = ownPath ?? (await findReviewWithFile(deps, link.personId, fileId));
  const [nominationId = "", seen = ""] = reviewPath.split("/");
  return seeOther(routes.reviewFile(token, nominationId, seen, encodeURIComponent(fileId)));
}

async function findReviewWithFile(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  reviewerId: string,
  fileId: string,
): Promise<string> {
  const { reviews } = await loadPendingWork(deps, await loadReviewingSeats(deps, reviewerId));
  const matches = await mapInBatches(reviews, async ({ nomination }) => {
    const files = await deps.nominations.listFiles(nomination.id);
    return files.some(({ id }) => id === fileId) ? [buildReviewPath(nomination)] : [];
  });
  const [reviewPath] = matches.flat();
  if (reviewPath === undefined)
    throw new NotFound(`The requested file is in no pending review of person ${reviewerId}`);
  return reviewPath;
}

export const handler = page({
  name: "redirect-reviewed-file",
  for: "link",
  run: inject(dependencies, redirectReviewedFile),
});
