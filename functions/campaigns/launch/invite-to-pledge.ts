import type { Deps } from "#functions/ports/deps.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { OwnAlliance } from "#schemas/runtime/env.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { buildOfficerInvitations } from "../officer-invitations.ts";
import { buildPledgeInvitations } from "../pledge-invitations.ts";

type InviteDeps = Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry" | "registrySheets">;
type FinisherDeps = InviteDeps & Pick<Deps, "ownAlliance">;

export const finishPledgeOpening = (deps: FinisherDeps, yearId: string): Promise<void> =>
  finishInvitations(deps, yearId, false);

export const finishPledgeExtension = (deps: FinisherDeps, yearId: string): Promise<void> =>
  finishInvitations(deps, yearId, true);

async function finishInvitations(deps: FinisherDeps, yearId: string, isExtended: boolean): Promise<void> {
  const [years, ownAlliance] = await Promise.all([deps.registry.listCampaignYears(), deps.ownAlliance.load()]);
  const year = years.find(({ id }) => id === yearId);
  if (!year || year.until < toLocalDate(deps.clock.now())) return;

  await inviteToPledge(deps, year, { isExtended, ownAlliance });
}

/**
 * Emails the alliances that have not signed, once for each deadline, and a single province's officers once for each
 * year. Returns the number of emails.
 */
export async function inviteToPledge(
  deps: InviteDeps,
  year: CampaignYear,
  { isExtended, ownAlliance }: { readonly isExtended: boolean; readonly ownAlliance: OwnAlliance | undefined },
): Promise<number> {
  const withLinks = await buildPledgeInvitations(deps, year, { name: `until-${year.until}`, again: isExtended });
  await deps.mailer.send(...withLinks);
  if (!ownAlliance) return withLinks.length;

  return withLinks.length + (await deps.mailer.announce(await buildOfficerInvitations(deps, year, ownAlliance)));
}
