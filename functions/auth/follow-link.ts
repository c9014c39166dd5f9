import type { Link, LinkPurpose, VoidReason } from "../../schemas/link.ts";
import { dayOf, inForce } from "../../schemas/values/dates.ts";
import { NotFound } from "../platform/pure/errors.ts";
import type { World } from "../ports/deps.ts";
import type { Clock } from "../ports/system.ts";
import { linkReplaced } from "./link-replaced.mails.ts";

/** Why a link that was once good does nothing any more; `own-matter`: its reader may not judge this. */
export type DeadReason = VoidReason | "expired" | "own-matter";

/** A link that may act, or one that was good once and why it is no longer. */
export type FollowedLink =
  | { readonly outcome: "live"; readonly link: Link }
  | { readonly outcome: "dead"; readonly why: DeadReason; readonly link: Link };

/** What it takes to follow links. Where mails can be sent, one without a stamp is replaced. */
export type LinkWorld = Pick<World, "clock" | "links" | "registry"> &
  Partial<Pick<World, "mailer" | "publicUrl">>;

/**
 * What a mailed link is worth now. An unknown link, and one made for another purpose, are
 * `NotFound` alike, so that nobody learns which links exist.
 */
export const followLink =
  (world: LinkWorld) =>
  async (token: string, purpose: LinkPurpose): Promise<FollowedLink> => {
    const { links, registry, clock } = world;
    const link = await links.find(token);
    if (link?.purpose !== purpose) throw new NotFound("link");
    const why =
      link.void ??
      (await holderChanged(registry, clock, link)) ??
      expired(clock, link) ??
      (link.stamp === undefined ? await replaced(world, link) : undefined);
    return why === undefined ? { outcome: "live", link } : { outcome: "dead", why, link };
  };

/**
 * Work belongs to the role: whoever no longer holds it, or its address, may not act. A deputy acts as
 * long as the member who named the deputy holds it. The head of a unit and other offices hold none.
 */
const holderChanged = async (
  registry: World["registry"],
  clock: Clock,
  { purpose, role, organisationId, personId, email, deputyFor }: Link,
): Promise<DeadReason | undefined> => {
  if (purpose === "report" || purpose === "office") return undefined;
  const holderId = deputyFor ?? personId;
  const [seats, holder] = await Promise.all([
    registry.seatsAt(organisationId),
    registry.person(holderId),
  ]);
  const today = dayOf(clock.now());
  const holds = seats.some(
    (seat) => seat.role === role && seat.personId === holderId && inForce(seat, today),
  );
  if (!holds || !holder) return "role-passed";
  if (deputyFor !== undefined) return undefined;
  return holder.email === email ? undefined : "address-changed";
};

const expired = (clock: Clock, { expires }: Link): DeadReason | undefined =>
  expires <= clock.now() ? "expired" : undefined;

/**
 * Whoever can write the table can write a link without a stamp. It does nothing, but its reader, if it was
 * a true one, gets another at the own address. The same for one of before links were made as `now`.
 */
export const replaced = async (
  { mailer, publicUrl = "", registry }: LinkWorld,
  link: Link,
  now: Partial<Link> = {},
): Promise<DeadReason> => {
  if (!mailer) return "expired";
  const person = await registry.person(link.personId);
  await mailer.send(linkReplaced({ ...link, ...now }, person, publicUrl));
  return "resent";
};
