import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import { routes } from "#schemas/routes/routes.ts";
import { belongsToProvince } from "#schemas/rules/registry/national-unit.rules.ts";
import type { OwnAlliance } from "#schemas/runtime/env.ts";
import { isInForce } from "#schemas/values/dates.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { listProvinceOfficers, type ProvinceOfficer } from "./announcements/province-officers.ts";
import { officerInvitationMail } from "./pledge.mails.ts";

type InvitationDeps = Pick<Deps, "clock" | "publicUrl" | "registry">;

/** Builds one email for each officer of a province who has a unit that has not signed. */
export async function buildOfficerInvitations(
  deps: InvitationDeps & Pick<Deps, "registrySheets">,
  year: CampaignYear,
  { name: office, province }: OwnAlliance,
): Promise<Mail[]> {
  return inviteUnsigned(deps, year, office, await listProvinceOfficers(deps, province));
}

/**
 * Rebuilds a queued invitation with the present deadline and units. Returns undefined after the last day, and if its
 * recipient has nothing left to sign.
 */
export async function refreshOfficerInvitation(
  deps: InvitationDeps & Pick<Deps, "ownAlliance">,
  { campaignYearId, to }: Mail,
): Promise<Mail | undefined> {
  const { clock, ownAlliance, registry } = deps;
  const today = toLocalDate(clock.now());
  const [years, alliance, person, seats] = await Promise.all([
    registry.listCampaignYears(),
    ownAlliance.load(),
    registry.findPerson(to.personId),
    registry.listSeatsByPerson(to.personId, today),
  ]);
  const year = years.find(({ id }) => id === campaignYearId);
  if (!year || year.until < today || !alliance || !person) return undefined;

  const unitIds = seats.filter(({ role }) => role === "officer").map(({ organisationId }) => organisationId);
  const units = (await registry.findOrganisations(unitIds)).filter(
    (unit) => belongsToProvince(unit, alliance.province) && isInForce(unit, today),
  );
  const [mail] = await inviteUnsigned(deps, year, alliance.name, [{ person, units }]);
  return mail;
}

/** The email has the page's address and no link of its own, because an officer's home page already shows the task. */
async function inviteUnsigned(
  { publicUrl, registry }: InvitationDeps,
  year: CampaignYear,
  office: string,
  officers: readonly ProvinceOfficer[],
): Promise<Mail[]> {
  const unitIds = new Set(officers.flatMap(({ units }) => units.map(({ id }) => id)));
  const pledges = await registry.findPledges(year, [...unitIds]);
  const signedUnitIds = new Set(pledges.filter(({ signed }) => signed).map(({ organisationId }) => organisationId));

  return officers.flatMap(({ person: to, units }) => {
    const unsigned = units.filter(({ id }) => !signedUnitIds.has(id));
    const [first] = unsigned;
    if (!first) return [];
    const path = unsigned.length === 1 ? routes.campaignUnit(year.id, first.id) : routes.nominations();
    const names = unsigned.map(({ name }) => name);
    const mail = officerInvitationMail(year, { office, units: names, to, url: `${publicUrl}${path}` });
    return [{ ...mail, campaignYearId: year.id }];
  });
}
