import type { Link } from "../../../schemas/link.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { World } from "../../ports/deps.ts";
import type { DeadReason, LinkWorld } from "../../auth/follow-link.ts";
import { followOne, type Opened } from "../follow-review-link.ts";
import { recusals } from "../recusals.ts";
import { outdated, readPlace, reassigned } from "../waiting/waiting.rules.ts";

/** What a review link opens: a nomination at one visit of one stage. */
export type ReviewWork = {
  readonly link: Link;
  readonly nomination: Nomination;
  readonly stage: StageRecord;
};

/** Where a review link leads now. */
type FollowedReview =
  | { readonly outcome: "dead"; readonly why: DeadReason }
  | (ReviewWork & { readonly outcome: "open" | "answered" });

/** Reasons that end the person's part in it: such a link tells nothing about the nomination. */
const personal: readonly DeadReason[] = [
  "reassigned",
  "address-changed",
  "recused",
  "role-passed",
  "cancelled",
];

/** Loads and checks the review that a link and its URL name. */
export const followReview =
  (world: LinkWorld & Pick<World, "nominations">) =>
  async (opened: Opened): Promise<FollowedReview> =>
    checkReviewAccess(world, opened, await loadReviewWork(world, opened));

/**
 * Loads the link, nomination and stage that a review URL names. The link is not checked yet: show
 * nothing of the result before `checkReviewAccess` allows it.
 */
export const loadReviewWork = async (
  { links, nominations }: Pick<World, "links" | "nominations">,
  { token, nominationId, seen }: Opened,
): Promise<ReviewWork> => {
  const target = readPlace(nominationId, seen);
  if (!target) throw new NotFound("review");
  const [link, nomination, stage] = await Promise.all([
    links.find(token),
    nominations.find(target.id),
    nominations.stage(target.id, target.visit),
  ]);
  if (link?.purpose !== "review") throw new NotFound("link");
  if (!nomination || stage?.kind !== "review") throw new NotFound("review");
  return {
    link: {
      ...link,
      dossierHash: target.dossierHash,
    },
    nomination,
    stage,
  };
};

/**
 * Decides whether the link's holder may answer a review. An answered stage shows its answer even
 * after the link has expired, as long as the reviewer still has a part in it.
 */
export const checkReviewAccess = async (
  world: LinkWorld & Pick<World, "nominations">,
  opened: Opened,
  { link: { personId }, nomination, stage }: ReviewWork,
): Promise<FollowedReview> => {
  const [followed, person, isRecused] = await Promise.all([
    followOne(world, opened),
    world.registry.person(personId),
    stage.answer ? undefined : recusals(world)(nomination, stage.stage),
  ]);
  const { link } = followed;
  if (followed.outcome === "dead" && personal.includes(followed.why)) return followed;

  const outcome = stage.answer?.outcome;
  if (outcome === "withdrawn") return { outcome: "dead", why: "withdrawn" };
  if (outcome === "lapsed") return { outcome: "dead", why: "expired" };
  if (outcome !== undefined) {
    return reassigned(link, stage)
      ? { outcome: "dead", why: "reassigned" }
      : { outcome: "answered", link, nomination, stage };
  }
  const why = followed.outcome === "dead" ? followed.why : outdated(link, nomination, stage);
  if (why !== undefined) return { outcome: "dead", why };
  return person && isRecused?.(person) === false
    ? { outcome: "open", link, nomination, stage }
    : { outcome: "dead", why: "own-matter" };
};
