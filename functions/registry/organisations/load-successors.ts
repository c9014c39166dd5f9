import type { Deps } from "#functions/ports/deps.ts";
import type { Organisation } from "#schemas/registry/registry.ts";

/** Loads the unit into which one was merged, then that unit's successor, and so on. */
export async function loadSuccessors(
  { registry }: Pick<Deps, "registry">,
  unit: Pick<Organisation, "mergedInto">,
): Promise<Organisation[]> {
  const successors: Organisation[] = [];
  const isNew = (id: string) => !successors.some((known) => known.id === id);

  // Releases before 0.19.0 stored mergers that form a circle.
  let nextId = unit.mergedInto;
  while (nextId !== undefined && isNew(nextId)) {
    const next = await registry.findOrganisation(nextId);
    if (next) successors.push(next);
    nextId = next?.mergedInto;
  }
  return successors;
}
