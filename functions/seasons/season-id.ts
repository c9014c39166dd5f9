import type { Deps } from "#functions/ports/deps.ts";
import { idForName } from "#schemas/values/normalise-text.ts";

/** Returns the id of the season with this name, or else a free one. A removed season keeps its id, but not its name. */
export async function findSeasonId(
  deps: Pick<Deps, "registry">,
  name: string,
  seasons: readonly { readonly id: string; readonly name: string }[],
): Promise<string> {
  const id = idForName(name, seasons);
  return (await deps.registry.findSeason(id))?.removed ? findSeasonId(deps, name, [...seasons, { id, name: "" }]) : id;
}
