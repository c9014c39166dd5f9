import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Clock } from "#functions/ports/system.ts";
import { holdsSeat } from "#functions/who-may-act/holds-seat.ts";
import type { Link, LinkPurpose, LinkVoidReason } from "#schemas/auth/link.ts";
import { isEndedByAddressChange } from "#schemas/rules/registry/address.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { isVacatedAddress } from "#schemas/values/vacated-address.ts";
import { buildLinkReplacedMail } from "./link-replaced.mails.ts";

/**
 * Why a previously valid emailed link no longer works. `own-matter` means that the recipient has a conflict of
 * interest.
 */
export type DeadLinkReason = LinkVoidReason | "expired" | "mailbox-passed" | "merged" | "not-approver" | "own-matter";

/** The result of `resolveLink`: a usable link, or an invalid one with the reason. */
export type ResolvedLink =
  | { readonly outcome: "live"; readonly link: Link }
  | { readonly outcome: "dead"; readonly why: DeadLinkReason; readonly link: Link };

/** Dependencies of `resolveLink`. With a `mailer`, an unsigned link is replaced by email. */
export type LinkDeps = Pick<Deps, "clock" | "links" | "registry"> & Partial<Pick<Deps, "mailer" | "publicUrl">>;

/**
 * Looks up an emailed link by its token and checks that it is still valid. An unknown token and a link for another
 * purpose both throw `NotFound`, so a caller cannot discover which links exist.
 */
export async function resolveLink(deps: LinkDeps, token: string, purpose: LinkPurpose): Promise<ResolvedLink> {
  const { links, registry, clock } = deps;
  const link = await links.find(token);
  if (link?.purpose !== purpose) throw new NotFound(`No link with purpose ${purpose} matches the token`);

  const holderProblem = await checkHolder(registry, clock, link);
  // These reasons come first, because a link that was only replaced still shows its recipient's answers.
  if (holderProblem === "address-changed" || holderProblem === "mailbox-passed")
    return { outcome: "dead", why: holderProblem, link };

  const why =
    link.void ??
    holderProblem ??
    checkExpiry(clock, link) ??
    (link.stamp === undefined ? await reissueLink(deps, link) : undefined);
  return why === undefined ? { outcome: "live", link } : { outcome: "dead", why, link };
}

/**
 * Work belongs to the role, so a link stops working when its recipient loses the seat or changes email address. A
 * deputy's link works while the member who named the deputy holds the seat. Links for heads of units and other offices
 * are not tied to a seat.
 */
async function checkHolder(registry: Deps["registry"], clock: Clock, link: Link): Promise<DeadLinkReason | undefined> {
  const { purpose, role, organisationId, personId, deputyFor } = link;
  if (purpose === "report" || purpose === "office") return undefined;
  const [isSeated, recipient] = await Promise.all([
    holdsSeat({ registry }, deputyFor ?? personId, { role, organisationId }, toLocalDate(clock.now())),
    registry.findPerson(personId),
  ]);
  if (recipient && isVacatedAddress(recipient.email)) return "mailbox-passed";
  if (!isSeated) return explainLostSeat(registry, clock, { personId, role, organisationId });
  // A deputy may have no account.
  if (!recipient) return deputyFor === undefined ? "role-passed" : undefined;
  return isEndedByAddressChange(link, recipient) ? "address-changed" : undefined;
}

/** A merger ends the seat, but its holder may have the same role and work at the successor. */
async function explainLostSeat(
  registry: Deps["registry"],
  clock: Clock,
  { personId, role, organisationId }: Pick<Link, "organisationId" | "personId" | "role">,
): Promise<DeadLinkReason> {
  const seats = await registry.listSeatsByPerson(personId, toLocalDate(clock.now()));
  const heirs = await Promise.all(
    seats.filter((seat) => seat.role === role).map((seat) => registry.findOrganisation(seat.organisationId)),
  );
  return heirs.some((heir) => heir?.predecessors.includes(organisationId)) ? "merged" : "role-passed";
}

const checkExpiry = (clock: Clock, { expires }: Link): DeadLinkReason | undefined =>
  expires <= clock.now() ? "expired" : undefined;

/**
 * Emails a replacement for a link to the link's own address and returns why the old one no longer works. Used for
 * unsigned links, which anyone with table access could forge, and for older links that lack the fields in `overrides`.
 */
export async function reissueLink(
  { mailer, publicUrl = "", registry }: LinkDeps,
  link: Link,
  overrides: Partial<Link> = {},
): Promise<DeadLinkReason> {
  if (!mailer) return "expired";
  const person = await registry.findPerson(link.personId);
  await mailer.send(buildLinkReplacedMail({ ...link, ...overrides }, person, publicUrl));
  return "resent";
}
