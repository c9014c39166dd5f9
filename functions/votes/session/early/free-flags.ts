import { loadVotesForPlaces } from "#functions/nominations/eligibility/flag-places.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { hasPlaceFor } from "../open/places-left.ts";
import type { PlaceHolders } from "../places.rules.ts";
import { findLeftOut } from "./second-vote-work.rules.ts";

type FlagDeps = Pick<Deps, "clock" | "registry" | "sessions">;

/**
 * Marks the dossiers that their cluster's running vote leaves out, and for which it leaves a flag. That takes several
 * reads for each cluster, so only a person's own queues and the sweep ask.
 */
export function markFreeFlags(deps: FlagDeps, dossiers: readonly DossierRecord[]): Promise<DossierRecord[]> {
  const holdersByVote = new Map<string, Promise<PlaceHolders>>();
  const marked = dossiers.map(async (dossier) => {
    const { nomination, season, vote } = dossier;
    const cluster = vote?.cluster;
    if (!cluster || season?.councilMeets === undefined || !findLeftOut(dossier, deps.clock.now())) return dossier;

    const load = () => loadPlaceHolders(deps, cluster, season);
    const ofYear = await holdersByVote.getOrInsertComputed(`${season.id} ${cluster.id}`, load);
    const hasFreeFlag = await hasPlaceFor(deps, nomination, { season, cluster, ofYear });
    return { ...dossier, vote: { ...vote, hasFreeFlag } };
  });
  return Promise.all(marked);
}

async function loadPlaceHolders(deps: FlagDeps, cluster: Cluster, season: Season): Promise<PlaceHolders> {
  const votes = await loadVotesForPlaces(deps, cluster.id, season, ({ flagPlaces }) => flagPlaces !== undefined);
  return { earlier: votes.flatMap(({ sessions }) => sessions), meetings: votes.flatMap(({ meetings }) => meetings) };
}
