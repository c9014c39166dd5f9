import type { Deps } from "#functions/ports/deps.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { Organisation, SeatHolder } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isEndedByAddressChange } from "#schemas/rules/registry/address.rules.ts";
import { addSeconds, toLocalDate, endOfDay } from "#schemas/values/dates.ts";
import { type InvitationRound, pledgeInvitationMail } from "./pledge.mails.ts";

/** How long a link stays valid after registration closes, so that it still shows the signed pledge. */
const linkGraceSeconds = 60 * 86_400;

/** An alliance that has not signed, with the person who is asked to. */
type Invitee = SeatHolder & { readonly unit: Organisation };

/** Builds one email with a pledge link for each alliance that has not signed. */
export async function buildPledgeInvitations(
  deps: Pick<Deps, "clock" | "publicUrl" | "registry">,
  year: CampaignYear,
  round: InvitationRound,
): Promise<readonly Mail[]> {
  const invitees = await listPledgeInvitees(deps, year);
  return invitees.map((invitee) => buildPledgeInvitation(deps, year, invitee, round));
}

/**
 * Lists the unsigned alliances of the year's clusters, each with its cluster voter or else a reviewer. A predecessor's
 * pledge counts for its successor.
 */
export async function listPledgeInvitees(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  year: CampaignYear,
): Promise<Invitee[]> {
  const clusters = await registry.listClusters(year.year);
  const ids = [...new Set(clusters.flatMap(({ members }) => members))];
  const [units, pledges, holders] = await Promise.all([
    registry.findOrganisations(ids),
    registry.findPledges(year, ids),
    registry.listNonOfficerHolders(toLocalDate(clock.now())),
  ]);
  const inherited = await registry.findPledges(
    year,
    units.flatMap(({ predecessors }) => predecessors),
  );
  const signedUnitIds = new Set(
    [...pledges, ...inherited].flatMap((pledge) => (pledge.signed ? [pledge.organisationId] : [])),
  );
  return units.flatMap((unit) => {
    const unitHolders = holders.filter(({ role }) => role.organisationId === unit.id);
    const recipient =
      unitHolders.find(({ role }) => role.role === "cluster-voter") ??
      unitHolders.find(({ role }) => role.role === "reviewer");
    const hasSigned = [unit.id, ...unit.predecessors].some((id) => signedUnitIds.has(id));
    return recipient && !hasSigned ? [{ ...recipient, unit }] : [];
  });
}

/**
 * Builds an invitation for each invitee who has no link for their seat: after a merger, a handover or a new address.
 * Without one, the pledge is on nobody's home page.
 */
export async function buildMissingPledgeInvitations(
  deps: Pick<Deps, "clock" | "hasher" | "links" | "publicUrl">,
  year: CampaignYear,
  invitees: readonly Invitee[],
): Promise<Mail[]> {
  // A new invitation revokes the earlier link, so this must not rest on the index by address.
  const links = await deps.links.listUnrevoked(year.id, "pledge");
  const now = deps.clock.now();
  const isInvited = ({ unit, person, role }: Invitee) =>
    links.some(
      (link) =>
        link.expires > now &&
        !isEndedByAddressChange(link, person) &&
        link.organisationId === unit.id &&
        link.role === role.role,
    );
  return invitees
    .filter((invitee) => !isInvited(invitee))
    .map((invitee) => {
      const { unit, person, role } = invitee;
      // An address that is changed back needs a new invitation, and so a new id.
      const address = person.email + (person.addressChangedAt ?? "");
      const seat = deps.hasher([unit.id, role.role, role.from, address].join(" "));
      const round = { name: `seat-${seat.slice(0, 12)}`, again: false };
      return buildPledgeInvitation(deps, year, invitee, round);
    });
}

export function buildPledgeInvitation(
  { publicUrl }: Pick<Deps, "publicUrl">,
  year: CampaignYear,
  { unit, person: to, role }: Invitee,
  round: InvitationRound,
): Mail {
  const link = `${publicUrl}${routes.pledgeLink(linkTokenPlaceholder)}`;
  return {
    ...pledgeInvitationMail(year, { unit, to, link, publicUrl, round }),
    link: {
      purpose: "pledge",
      subjectId: year.id,
      occasion: 1,
      role: role.role,
      organisationId: unit.id,
      personId: to.id,
      email: to.email,
      expires: addSeconds(endOfDay(year.until), linkGraceSeconds),
    },
  };
}
