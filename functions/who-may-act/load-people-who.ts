import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/**
 * Loads those of the named people whose seats of today pass a page's rule. A record names its authors for good, but one
 * who has left must not be emailed a link that no longer opens.
 */
export async function loadPeopleWho(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  personIds: readonly string[],
  isAllowed: (viewer: Viewer) => boolean,
): Promise<Person[]> {
  const today = toLocalDate(clock.now());
  const found = [...new Set(personIds)].map(async (id) => {
    const [person, seats] = await Promise.all([registry.findPerson(id), registry.listSeatsByPerson(id, today)]);
    return person && isAllowed({ person, seats }) ? [person] : [];
  });
  return (await Promise.all(found)).flat();
}
