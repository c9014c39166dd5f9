import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";

/** Loads the unit that papers print with the nominee. It is not the owner once a merger has passed the dossier on. */
export async function loadNomineeUnit(
  { registry }: Pick<Deps, "registry">,
  { nominee }: Pick<Nomination, "nominee">,
  owner: Organisation,
): Promise<Organisation> {
  if (nominee.organisationId === owner.id) return owner;
  return (await registry.findOrganisation(nominee.organisationId)) ?? owner;
}
