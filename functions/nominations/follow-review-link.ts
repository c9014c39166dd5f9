import type { Link } from "../../schemas/link.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Seat } from "../../schemas/registry.ts";
import { type FollowedLink, followLink, type LinkWorld, replaced } from "../auth/follow-link.ts";
import { NotFound } from "../platform/pure/errors.ts";
import type { World } from "../ports/deps.ts";
import { isSingleDossierLink, readPlace, reviewPathOfLink } from "./waiting/waiting.rules.ts";
import { reviewingSeats } from "./waits-for.ts";

/** One review below somebody's list: the nomination, and what of it was looked at, as the address has them. */
export type Opened = {
  readonly token: string;
  readonly nominationId: string | undefined;
  readonly seen: string | undefined;
};

/** The parts of such an address. */
export const openedBy = (
  token: string,
  { nomination, seen }: Readonly<Record<string, string>>,
): Opened => ({ token, nominationId: nomination, seen });

/** The address of a review, given its path below the link: `{nomination}/{visit}-{dossier hash}`. */
export const reviewAddress = (token: string, reviewPath: string): Opened => {
  const [nominationId, seen] = reviewPath.split("/");
  return { token, nominationId, seen };
};

/** What the link to all that somebody reviews is worth now. A single-dossier link is live only for its own `reviewPath`. */
export const followReviews =
  (world: LinkWorld) =>
  async (token: string, reviewPath?: string): Promise<FollowedLink> => {
    const followed = await followLink(world)(token, "review");
    const { link } = followed;
    if (followed.outcome === "dead" || !isSingleDossierLink(link)) return followed;
    if (reviewPath === reviewPathOfLink(link)) return followed;
    // Until 2026 each review had a link of its own, which must not open all the others: its reader gets one that does.
    const all = { subjectId: link.personId, occasion: 1, dossierHash: undefined };
    return { outcome: "dead", why: await replaced(world, link, all), link };
  };

/** The same for one nomination: bound to the visit and the dossier that its reader looks at. */
export const followOne = async (
  world: LinkWorld & Pick<World, "nominations">,
  { token, nominationId, seen }: Opened,
): Promise<FollowedLink> => {
  const place = readPlace(nominationId, seen);
  if (!place) throw new NotFound("review");
  const [followed, stage] = await Promise.all([
    followReviews(world)(token, `${place.id}/${seen ?? ""}`),
    world.nominations.stage(place.id, place.visit),
  ]);
  if (stage?.kind !== "review") throw new NotFound("review");
  const { link } = followed;
  const { id: subjectId, visit: occasion, dossierHash } = place;
  // A single-dossier link stays bound to the seat that it was emailed to.
  const seat = isSingleDossierLink(link) ? undefined : await seatFor(world, link, stage.holder);
  return { ...followed, link: { ...link, ...seat, subjectId, occasion, dossierHash } };
};

/** Whoever reviews for several bodies answers for the one that holds it. */
const seatFor = async (
  world: Pick<World, "clock" | "registry">,
  link: Link,
  holder: Seat,
): Promise<Seat> => {
  const own = { role: link.role, organisationId: link.organisationId };
  if (isSame(own, holder)) return own;
  const seats = await reviewingSeats(world)(link.personId);
  return seats.some((seat) => isSame(seat, holder)) ? holder : own;
};

const isSame = (one: Seat, other: Seat) =>
  one.role === other.role && one.organisationId === other.organisationId;

/** What the link is for one nomination of a list of people, whose dossiers are answered as they were sent in. */
export const linkToOne = (
  link: Link,
  { id: subjectId, visit: occasion, holder, dossierHash }: Nomination,
): Link => ({
  ...link,
  subjectId,
  occasion,
  dossierHash,
  ...(holder && { role: holder.role, organisationId: holder.organisationId }),
});
