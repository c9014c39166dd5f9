import type { Nomination, Nominee } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { nomineeKey } from "#schemas/rules/award-claims.rules.ts";
import { isDuplicate } from "#schemas/rules/blocks.rules.ts";
import { canBeSubmitted } from "#schemas/submissions/unsubmitted.ts";

/** `isReady` is false while the dossier is under review, on hold or a duplicate. */
export type DossierFinder = (
  nominee: Nominee,
) => (Pick<Nomination, "dossierVersion" | "id"> & { readonly isReady: boolean }) | undefined;

/** Finds the open dossier of a list's nominee, which the list's decision must end. */
export function createDossierFinder(dossiers: readonly Nomination[], units: readonly Organisation[]): DossierFinder {
  const unitsById = new Map(units.map((unit) => [unit.id, unit]));
  const toKey = (nominee: Nominee) => nomineeKey(nominee, unitsById.get(nominee.organisationId));
  const byNominee = new Map(dossiers.map((dossier) => [toKey(dossier.nominee), dossier]));
  return (nominee) => {
    const dossier = byNominee.get(toKey(nominee));
    if (!dossier) return undefined;
    const { id, dossierVersion } = dossier;
    return { id, dossierVersion, isReady: canBeSubmitted(dossier) && !isDuplicate(dossier) };
  };
}
