import type { DeadLinkReason, LinkDeps } from "#functions/auth/resolve-link.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadRecusalCheck } from "#functions/who-may-act/recusals.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { outdatedLinkReason, parseReviewPath, isStageReassigned } from "../stages/waiting.rules.ts";
import { resolveLinkToReview, type ReviewAddress } from "./resolve-review-link.ts";

/** One review: the reviewer's link, the nomination and the stage record that the link is bound to. */
export type ReviewContext = {
  readonly link: Link;
  readonly nomination: Nomination;
  readonly stage: StageRecord;
};

/** The state of a review: `open`, already `answered`, or unreachable through this link (`dead`). */
type LoadReviewResult =
  | { readonly outcome: "dead"; readonly why: DeadLinkReason }
  | (ReviewContext & { readonly outcome: "open" | "answered" });

/** Reasons that end the person's involvement. Such a link reveals nothing about the nomination. */
const accessEndedReasons: readonly DeadLinkReason[] = [
  "reassigned",
  "address-changed",
  "mailbox-passed",
  "recused",
  "role-passed",
  "merged",
  "cancelled",
];

/** Loads and checks the review that a link and its URL name. */
export async function loadReview(
  deps: LinkDeps & Pick<Deps, "nominations">,
  address: ReviewAddress,
): Promise<LoadReviewResult> {
  return checkReviewAccess(deps, address, await loadReviewRecords(deps, address));
}

/**
 * Loads the link, nomination and stage that a review URL names. The link is not checked yet: show nothing of the result
 * before `checkReviewAccess` allows it.
 */
export async function loadReviewRecords(
  { links, nominations }: Pick<Deps, "links" | "nominations">,
  { token, nominationId, seen }: ReviewAddress,
): Promise<ReviewContext> {
  const target = parseReviewPath(nominationId, seen);
  if (!target) throw new NotFound("The URL names no review");
  const [link, nomination, stage] = await Promise.all([
    links.find(token),
    nominations.find(target.id),
    nominations.findStage(target.id, target.visit),
  ]);
  if (link?.purpose !== "review") throw new NotFound("The token names no review link");
  if (!nomination || stage?.kind !== "review")
    throw new NotFound(`Stage ${target.visit} of nomination ${target.id} was not found or is not a review`);
  return {
    link: {
      ...link,
      dossierHash: target.dossierHash,
    },
    nomination,
    stage,
  };
}

/**
 * Decides whether the link's holder may answer a review. An answered stage shows its answer even after the link has
 * expired, as long as the reviewer still has a part in it.
 */
export async function checkReviewAccess(
  deps: LinkDeps & Pick<Deps, "nominations">,
  address: ReviewAddress,
  { link: { personId }, nomination, stage }: ReviewContext,
): Promise<LoadReviewResult> {
  const [resolved, person, isRecused] = await Promise.all([
    resolveLinkToReview(deps, address),
    deps.registry.findPerson(personId),
    stage.answer ? undefined : loadRecusalCheck(deps, nomination, stage.stage),
  ]);
  const { link } = resolved;
  if (resolved.outcome === "dead" && accessEndedReasons.includes(resolved.why)) return resolved;

  const outcome = stage.answer?.outcome;
  if (outcome === "withdrawn") return { outcome: "dead", why: "withdrawn" };
  if (outcome === "lapsed") return { outcome: "dead", why: "expired" };
  if (outcome !== undefined) {
    return isStageReassigned(link, stage)
      ? { outcome: "dead", why: "reassigned" }
      : { outcome: "answered", link, nomination, stage };
  }
  const deadReason = resolved.outcome === "dead" ? resolved.why : outdatedLinkReason(link, nomination, stage);
  if (deadReason !== undefined) return { outcome: "dead", why: deadReason };
  return person && isRecused?.(person) === false
    ? { outcome: "open", link, nomination, stage }
    : { outcome: "dead", why: "own-matter" };
}
