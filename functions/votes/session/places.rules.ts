import type { Season } from "#schemas/registry/registry.ts";
import { hasLimitedPlaces, isSessionUnfinished, withPlaceKinds } from "#schemas/rules/votes/rounds.rules.ts";
import { sum } from "#schemas/values/sum.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Candidate, Session } from "#schemas/votes/session.ts";
import type { PlacesByKind } from "#schemas/votes/vote-rule.ts";
import { finalResults } from "../results/results.rules.ts";

/** The inputs that limit a cluster's flags in one year. */
type FlagQuota = {
  readonly seasonPlaces: number;
  readonly byKind: PlacesByKind | undefined;
  /** The cluster's member alliances. */
  readonly allianceIds: readonly string[];
  /** The cluster's other sessions in the year. */
  readonly earlier: readonly Session[];
  readonly meetings?: readonly BlocMeeting[];
};

/**
 * Returns how many flags a cluster may still award, after subtracting those already awarded and those a pending session
 * or meeting may award. The split by kind applies only if it fits within the season's total.
 */
export function remainingFlagPlaces(quota: FlagQuota): {
  readonly flagPlaces: number;
  readonly placesByKind?: PlacesByKind;
} {
  const { seasonPlaces, byKind, earlier, meetings } = quota;
  const flagPlaces = earlier.reduce(
    (remaining, session) => remaining - countPlacesTaken(session, session.candidates, session.flagPlaces),
    seasonPlaces - listRanked(meetings).length,
  );
  if (!byKind || byKind.alliance + byKind.cooperative === 0) return { flagPlaces };
  const placesByKind = {
    alliance: remainingPlacesOfKind(quota, "alliance", byKind.alliance),
    cooperative: remainingPlacesOfKind(quota, "cooperative", byKind.cooperative),
  };
  const total = placesByKind.alliance + placesByKind.cooperative;
  return total > flagPlaces ? { flagPlaces } : { flagPlaces: total, placesByKind };
}

const remainingPlacesOfKind = (
  { allianceIds, earlier, meetings }: FlagQuota,
  kind: keyof PlacesByKind,
  places: number,
): number =>
  earlier.reduce(
    (remaining, session) => {
      const ofKind = withPlaceKinds(session.candidates, allianceIds).filter(({ placeKind }) => placeKind === kind);
      const offered = session.placesByKind?.[kind] ?? session.flagPlaces;
      return Math.max(0, remaining - countPlacesTaken(session, ofKind, offered));
    },
    Math.max(0, places - listRanked(meetings).filter(({ placeKind }) => placeKind === kind).length),
  );

const listRanked = (meetings: readonly BlocMeeting[] = []): BlocMeeting["entries"] =>
  meetings.flatMap(({ entries }) => entries.filter(({ rank }) => rank !== undefined));

function countPlacesTaken(session: Session, candidates: readonly Candidate[], offered = 0): number {
  const ids = new Set(candidates.filter(hasLimitedPlaces).map(({ nominationId }) => nominationId));
  if (isSessionUnfinished(session)) return Math.min(offered, ids.size);
  return finalResults(session).filter(({ outcome, nominationId }) => outcome === "chosen" && ids.has(nominationId))
    .length;
}

export type PlaceHolders = {
  readonly earlier: readonly Session[];
  readonly meetings: readonly BlocMeeting[];
  /** How many of a bloc's members were proposed for its flag by list. */
  readonly listedFlags?: number;
};

export type BlocPlaces = { readonly flags: number; readonly merits: number };

/** Returns a bloc's free places, without those that its other sessions, meetings and lists hold or gave. */
export function remainingBlocPlaces(season: Season, holders: PlaceHolders): BlocPlaces {
  const { flags, merits } = countTakenPlaces(season, holders);
  return {
    flags: Math.max(0, season.flagsPerCluster - flags),
    merits: Math.max(0, (season.meritsPerCluster ?? 0) - merits),
  };
}

/** Counts the places that a cluster or bloc has given, or that its unfinished votes may give. */
export function countTakenPlaces({ allianceId }: Season, holders: PlaceHolders): BlocPlaces {
  const { earlier, meetings, listedFlags = 0 } = holders;
  if (allianceId === undefined) {
    const bySession = earlier.map((session) => countPlacesTaken(session, session.candidates, session.flagPlaces));
    return { flags: sum(bySession) + listRanked(meetings).length, merits: 0 };
  }
  const takers = [...earlier.flatMap(listPlaceTakers), ...listRanked(meetings)];
  const merits = takers.filter(({ runnerUp }) => runnerUp).length;
  return { flags: takers.length - merits + listedFlags, merits };
}

function listPlaceTakers(session: Session): { readonly runnerUp?: boolean | undefined }[] {
  if (!isSessionUnfinished(session)) return finalResults(session).filter(({ outcome }) => outcome === "chosen");
  const { candidates, flagPlaces = 0, meritPlaces = 0 } = session;
  return candidates.slice(0, flagPlaces + meritPlaces).map((_, index) => ({ runnerUp: index >= flagPlaces }));
}
