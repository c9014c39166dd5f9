import { findCompetition, loadVotesForPlaces } from "#functions/nominations/eligibility/flag-places.ts";
import { loadListedFlags } from "#functions/nominations/eligibility/listed-flags.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { resolveSessionRules } from "../applicable-rule.rules.ts";
import type { PlaceHolders } from "../places.rules.ts";
import { validatePlaces, withFlagPlaces } from "./list-places.rules.ts";

type PlaceDeps = Pick<Deps, "clock" | "registry" | "sessions" | "submissions">;

/** Finds whether a dossier's cluster or bloc has given away all that it could win. Undefined if it competes in none. */
export async function findPlacesLeft(
  deps: PlaceDeps,
  nomination: Nomination,
): Promise<{ readonly group: Cluster; readonly isFull: boolean } | undefined> {
  const competition = await findCompetition(deps, nomination);
  if (!competition) return undefined;

  const { season, group } = competition;
  const ofYear = await loadFinalHolders(deps, group, season);
  const hasHolders = ofYear.earlier.length + ofYear.meetings.length > 0 || ofYear.listedFlags !== 0;
  return { group, isFull: hasHolders && !(await hasPlaceFor(deps, nomination, { season, cluster: group, ofYear })) };
}

/** Asks the rule of the form that opens a vote, which also knows the places of each kind of nominee. */
export async function hasPlaceFor(
  deps: Pick<Deps, "clock" | "registry">,
  { award, nominee }: Pick<Nomination, "award" | "nominee">,
  { season, cluster, ofYear }: { readonly season: Season; readonly cluster: Cluster; readonly ofYear: PlaceHolders },
): Promise<boolean> {
  const { allianceId } = season;
  const regulations = allianceId === undefined ? await deps.registry.listRegulations() : [];
  const candidates = [{ award, name: nominee.name, organisationId: nominee.organisationId }];
  const votingBody = { allianceId, body: "cluster", clusterId: cluster.id } as const;
  const rules = resolveSessionRules(votingBody, candidates, toLocalDate(deps.clock.now()), regulations);

  const list = withFlagPlaces({ season, body: { kind: "cluster", cluster }, waiting: { ofYear } }, candidates, rules);
  return validatePlaces(list, season) === undefined;
}

/** An unfinished vote, or a meeting that is sent back, may yet leave its places free. */
async function loadFinalHolders(deps: PlaceDeps, cluster: Cluster, season: Season): Promise<PlaceHolders> {
  const [votes, listed] = await Promise.all([
    loadVotesForPlaces(deps, cluster.id, season),
    loadListedFlags(deps, season, [cluster]),
  ]);
  return {
    earlier: votes.flatMap((held) => held.sessions),
    meetings: votes.flatMap((held) => held.meetings).filter(({ confirmed }) => confirmed),
    listedFlags: listed.size,
  };
}
