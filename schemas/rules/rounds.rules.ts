import { awardOf } from "../catalogue/awards.ts";
import type { Instant } from "../primitives.ts";
import type { Candidate, Session, SessionHead, Voter } from "../session.ts";

/** A flag, or another award with a limited number of places. */
export const hasPlaces = ({ award }: Pick<Candidate, "award">): boolean =>
  awardOf(award).perCluster;

/** The nominees of a round: all of the list, then only those who tied for the last place. */
export const candidatesOf = (
  { candidates, results }: Pick<Session, "candidates" | "results">,
  round: number,
): Candidate[] => {
  if (round === 1) return candidates;
  const tied = results
    .find((result) => result.round === round - 1)
    ?.candidates.filter(({ outcome }) => outcome === "second-round");
  return candidates.filter((candidate) =>
    tied?.some(({ nominationId }) => nominationId === candidate.nominationId),
  );
};

/** What a session stores about its places. */
export type SessionPlaces = Pick<Session, "candidates" | "flagPlaces" | "placesByKind" | "results">;

/** Nominees who compete for the same places, and how many of those are still free. */
export type PlacePool = {
  readonly nominationIds: readonly string[];
  readonly places: number;
};

/** The pools of a round: none without a quota, one for each kind where places are divided, otherwise one. */
export const poolsOf = (
  { candidates, flagPlaces, placesByKind, results }: SessionPlaces,
  round: number,
): PlacePool[] => {
  if (flagPlaces === undefined) return [];
  const chosen = results
    .filter((result) => result.round < round)
    .flatMap((result) => result.candidates)
    .filter(({ outcome }) => outcome === "chosen");
  const poolOf = (members: readonly Candidate[], places: number): PlacePool => {
    const nominationIds = members.filter(hasPlaces).map(({ nominationId }) => nominationId);
    const taken = chosen.filter(({ nominationId }) => nominationIds.includes(nominationId));
    return {
      nominationIds,
      places: places - taken.length,
    };
  };
  if (!placesByKind) return [poolOf(candidates, flagPlaces)];
  return Object.entries(placesByKind).map(([kind, places]) =>
    poolOf(
      candidates.filter(({ placeKind }) => placeKind === kind),
      places,
    ),
  );
};

/** Places for flags that are still free in a round; undefined when the session has no quota. */
export const placesOf = (session: SessionPlaces, round: number): number | undefined => {
  if (session.flagPlaces === undefined) return undefined;
  const previous = session.results.find((result) => result.round === round - 1);
  const tied = previous?.candidates.filter(({ why }) => why === "tie-at-last-place");
  // After a count, a kind without a tie has nobody left to take its free places.
  const isContested = ({ nominationIds }: PlacePool): boolean =>
    tied?.some(({ nominationId }) => nominationIds.includes(nominationId)) ?? true;
  return poolsOf(session, round)
    .filter((pool) => !session.placesByKind || isContested(pool))
    .reduce((sum, { places }) => sum + places, 0);
};

/** Marks each nominee for a flag as one of the given alliances, or as a cooperative. */
export const withPlaceKinds = (
  candidates: readonly Candidate[],
  allianceIds: readonly string[],
): Candidate[] =>
  candidates.map((candidate) =>
    hasPlaces(candidate)
      ? {
          ...candidate,
          placeKind: allianceIds.includes(candidate.organisationId) ? "alliance" : "cooperative",
        }
      : candidate,
  );

/** Members who may vote on at least one nominee of a round; the others are not asked. */
export const votersOf = (
  session: Pick<Session, "candidates" | "results" | "electorate">,
  round: number,
): Voter[] => {
  const candidates = candidatesOf(session, round);
  return session.electorate.filter((voter) =>
    candidates.some(({ nominationId }) => !voter.recusedFrom.includes(nominationId)),
  );
};

/** Whether the nominees of a session still wait for what it decides. */
export const isUnderWay = ({ state }: Pick<SessionHead, "state">): boolean =>
  state === "open" || state === "tied" || state === "counted";

/** How a session stands for whoever looks at it; `called`: the mails are out, no ballot is taken yet. */
export type ShownState = SessionHead["state"] | "called";

/** How a session stands at a moment. */
export const shownState = (
  { state, opensAt, round }: Pick<SessionHead, "state" | "opensAt" | "round">,
  now: Instant,
): ShownState => (state === "open" && round === 1 && opensAt > now ? "called" : state);
