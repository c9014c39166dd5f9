import type { Candidate, Session } from "../../../schemas/session.ts";
import type { PlacesByKind } from "../../../schemas/vote-rule.ts";
import { finalResults } from "../results.rules.ts";
import { hasPlaces, isUnderWay, withPlaceKinds } from "../../../schemas/rules/rounds.rules.ts";

/** What limits the flags of a cluster in one season. */
type Quota = {
  readonly seasonPlaces: number;
  readonly byKind: PlacesByKind | undefined;
  /** The cluster's member alliances. */
  readonly allianceIds: readonly string[];
  /** The cluster's other sessions of the season. */
  readonly earlier: readonly Session[];
};

/**
 * Flags that a cluster may still put forward. Those given count, and those that an unfinished session
 * may still give. A division by kind applies only where it fits within the season's number.
 */
export const placesLeft = (
  quota: Quota,
): { readonly flagPlaces: number; readonly placesByKind?: PlacesByKind } => {
  const { seasonPlaces, byKind, earlier } = quota;
  const flagPlaces = earlier.reduce(
    (left, session) => left - placesTaken(session, session.candidates, session.flagPlaces),
    seasonPlaces,
  );
  if (!byKind || byKind.alliance + byKind.cooperative === 0) return { flagPlaces };
  const placesByKind = {
    alliance: placesLeftOfKind(quota, "alliance", byKind.alliance),
    cooperative: placesLeftOfKind(quota, "cooperative", byKind.cooperative),
  };
  const total = placesByKind.alliance + placesByKind.cooperative;
  return total > flagPlaces ? { flagPlaces } : { flagPlaces: total, placesByKind };
};

const placesLeftOfKind = (
  { allianceIds, earlier }: Quota,
  kind: keyof PlacesByKind,
  places: number,
): number =>
  earlier.reduce((left, session) => {
    const ofKind = withPlaceKinds(session.candidates, allianceIds).filter(
      ({ placeKind }) => placeKind === kind,
    );
    const offered = session.placesByKind?.[kind] ?? session.flagPlaces;
    return Math.max(0, left - placesTaken(session, ofKind, offered));
  }, places);

const placesTaken = (session: Session, candidates: readonly Candidate[], offered = 0): number => {
  const ids = new Set(candidates.filter(hasPlaces).map(({ nominationId }) => nominationId));
  if (isUnderWay(session)) return Math.min(offered, ids.size);
  return finalResults(session).filter(
    ({ outcome, nominationId }) => outcome === "chosen" && ids.has(nominationId),
  ).length;
};
