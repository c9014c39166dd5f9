import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { followReviews, reviewAddress } from "../follow-review-link.ts";
import { placeOfReview, reviewPathOfLink } from "../waiting/waiting.rules.ts";
import { reviewingSeats, waitsFor } from "../waits-for.ts";
import { followReview } from "./follow-review.ts";

type LinkRequest = Pick<Visit, "frame" | "params"> & { readonly token: string };

const dependencies = [providers.clock, providers.links, providers.nominations, providers.registry];

/** Redirects the first release's address of a reviewed file, which names no nomination, to today's. */
export const redirectReviewedFile =
  (deps: DepsFrom<typeof dependencies>) =>
  async ({ token, params, frame }: LinkRequest): Promise<Reply> => {
    const link = await deps.links.find(token);
    if (link?.purpose !== "review") throw new NotFound("link");
    const fileId = params["file"] ?? "";
    const ownPath = reviewPathOfLink(link);
    const followed =
      ownPath === undefined
        ? await followReviews(deps)(token)
        : await followReview(deps)(reviewAddress(token, ownPath));
    if (followed.outcome === "dead") return showDeadLink(deps)(frame, followed.why);
    const reviewPath = ownPath ?? (await findReviewWithFile(deps, link.personId, fileId));
    return seeOther(`/review/${token}/${reviewPath}/files/${encodeURIComponent(fileId)}`);
  };

const findReviewWithFile = async (
  deps: Pick<World, "clock" | "nominations" | "registry">,
  reviewerId: string,
  fileId: string,
): Promise<string> => {
  const { reviews } = await waitsFor(deps)(await reviewingSeats(deps)(reviewerId));
  const matches = await fewAtOnce(reviews, async ({ nomination }) => {
    const files = await deps.nominations.files(nomination.id);
    return files.some(({ id }) => id === fileId) ? [placeOfReview(nomination)] : [];
  });
  const [reviewPath] = matches.flat();
  if (reviewPath === undefined) throw new NotFound("file");
  return reviewPath;
};

export const handler = page({
  name: "redirect-reviewed-file",
  for: "link",
  run: inject(dependencies, redirectReviewedFile),
});
