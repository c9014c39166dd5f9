import type { Deps } from "#functions/ports/deps.ts";
import type { ListedWork } from "#functions/who-may-act/asked/task.rules.ts";
import type { Organisation } from "#schemas/registry/registry.ts";

/** Loads the units that must correct a dossier, because a unit's last day can come before its dossier would lapse. */
export function loadRevisingUnits(
  { registry }: Pick<Deps, "registry">,
  work: readonly ListedWork[],
): Promise<Organisation[]> {
  const revisions = work.filter(({ kind }) => kind === "revision");
  return registry.findOrganisations(revisions.flatMap(({ nomination }) => nomination?.ownerId ?? []));
}
