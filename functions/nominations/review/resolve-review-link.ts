import { type ResolvedLink, resolveLink, type LinkDeps, reissueLink } from "#functions/auth/resolve-link.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { loadReviewingSeats } from "../stages/pending-work.ts";
import { isSingleDossierLink, parseReviewPath, reviewPathOfLink } from "../stages/waiting.rules.ts";

/**
 * The unvalidated parts of a review URL. `seen` is `{stage sequence number}-{dossier hash}`, the version that the
 * reviewer was shown.
 */
export type ReviewAddress = {
  readonly token: string;
  readonly nominationId: string | undefined;
  readonly seen: string | undefined;
};

export type ReviewParams = { readonly nomination: string; readonly seen: string };

export const reviewAddressFromParams = (token: string, { nomination, seen }: ReviewParams): ReviewAddress => ({
  token,
  nominationId: nomination,
  seen,
});

/**
 * Resolves a reviewer's emailed link, which opens all their pending reviews. A single-dossier link is live only for its
 * own `reviewPath`.
 */
export async function resolveReviewerLink(deps: LinkDeps, token: string, reviewPath?: string): Promise<ResolvedLink> {
  const resolved = await resolveLink(deps, token, "review");
  const { link } = resolved;
  if (resolved.outcome === "dead" || !isSingleDossierLink(link)) return resolved;
  if (reviewPath === reviewPathOfLink(link)) return resolved;
  // An older single-dossier link must not open other reviews. Its owner is sent a link that does.
  const allReviewsScope = { subjectId: link.personId, occasion: 1, dossierHash: undefined };
  return { outcome: "dead", why: await reissueLink(deps, link, allReviewsScope), link };
}

/**
 * Resolves a reviewer's link and binds it to the one review in the URL: its nomination, stage sequence number, dossier
 * hash and holding seat.
 */
export async function resolveLinkToReview(
  deps: LinkDeps & Pick<Deps, "nominations">,
  { token, nominationId, seen }: ReviewAddress,
): Promise<ResolvedLink> {
  const target = parseReviewPath(nominationId, seen);
  if (!target) throw new NotFound("The review path is malformed");
  const [resolved, stage] = await Promise.all([
    resolveReviewerLink(deps, token, `${target.id}/${seen ?? ""}`),
    deps.nominations.findStage(target.id, target.visit),
  ]);
  if (stage?.kind !== "review")
    throw new NotFound(`Stage ${target.visit} of nomination ${target.id} was not found or is not a review`);
  const { link } = resolved;
  const { id: subjectId, visit: occasion, dossierHash } = target;
  // A single-dossier link stays bound to the seat that it was emailed to.
  const seat = isSingleDossierLink(link) ? undefined : await resolveActingSeat(deps, link, stage.holder);
  return { ...resolved, link: { ...link, ...seat, subjectId, occasion, dossierHash } };
}

/**
 * Returns the seat in which the reviewer acts: the stage's holder if they occupy that seat, otherwise the link's seat.
 */
async function resolveActingSeat(deps: Pick<Deps, "clock" | "registry">, link: Link, holder: Seat): Promise<Seat> {
  const linkSeat = { role: link.role, organisationId: link.organisationId };
  if (isSameSeat(linkSeat, holder)) return linkSeat;
  const seats = await loadReviewingSeats(deps, link.personId);
  return seats.some((seat) => isSameSeat(seat, holder)) ? holder : linkSeat;
}

const isSameSeat = (seat: Seat, other: Seat) =>
  seat.role === other.role && seat.organisationId === other.organisationId;

/** Binds a reviewer's link to one nomination of a people list, at its current stage, dossier version and holder. */
export const bindLinkToNomination = (
  link: Link,
  { id: subjectId, visit: occasion, holder, dossierHash }: Nomination,
): Link => ({
  ...link,
  subjectId,
  occasion,
  dossierHash,
  ...(holder && { role: holder.role, organisationId: holder.organisationId }),
});
