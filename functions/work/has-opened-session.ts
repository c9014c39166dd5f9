import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Cluster } from "#schemas/registry/registry.ts";

/** A session fixes a cluster's members, as does a record of a conference unless it was sent back. */
export async function hasOpenedSession(
  { registry, sessions }: Pick<Deps, "registry" | "sessions">,
  { id: clusterId, year }: Cluster,
): Promise<boolean> {
  const seasons = (await registry.listSeasons()).filter((season) => season.year === year);
  const sessionsBySeason = await mapInBatches(seasons, ({ id: seasonId }) =>
    sessions.listByBody({ seasonId, body: "cluster", clusterId }, () => true),
  );
  return sessionsBySeason.some((votes) => votes.sessions.length + votes.meetings.length > 0);
}
