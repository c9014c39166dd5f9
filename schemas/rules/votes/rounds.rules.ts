import { getAward } from "../../catalogue/awards.ts";
import type { Instant } from "../../primitives.ts";
import type { Candidate, Session, SessionHead, SessionSummary, Voter } from "../../votes/session.ts";

/** Whether an award has a limited number of places per cluster, as emulation flags do. */
export const hasLimitedPlaces = ({ award }: Pick<Candidate, "award">): boolean => getAward(award).perCluster;

/** Returns the nominees of a round: the whole list in round 1, and afterwards only those tied for the last place. */
export function roundCandidates(
  { candidates, results }: Pick<Session, "candidates" | "results">,
  round: number,
): Candidate[] {
  if (round === 1) return candidates;
  const tied = results
    .find((result) => result.round === round - 1)
    ?.candidates.filter(({ outcome }) => outcome === "second-round");
  return candidates.filter((candidate) => tied?.some(({ nominationId }) => nominationId === candidate.nominationId));
}

/** Returns the ids of the nominees that had withdrawn by a round or, without one, at all. */
export const withdrawnIds = ({ withdrawn = [] }: Pick<Session, "withdrawn">, round = Infinity): ReadonlySet<string> =>
  new Set(withdrawn.filter((item) => item.round <= round).map(({ nominationId }) => nominationId));

/** Returns the nominees of a round that have not withdrawn. */
export function remainingCandidates(
  session: Pick<Session, "candidates" | "results" | "withdrawn">,
  round: number,
): Candidate[] {
  const withdrawn = withdrawnIds(session, round);
  return roundCandidates(session, round).filter(({ nominationId }) => !withdrawn.has(nominationId));
}

export type SessionPlaces = Pick<
  Session,
  "candidates" | "flagPlaces" | "meritPlaces" | "placesByKind" | "results" | "withdrawn"
>;

/** Nominees who compete for the same places, and how many of those places are still free. */
export type PlacePool = {
  readonly nominationIds: readonly string[];
  readonly places: number;
  /** The places that earlier rounds kept for frozen nominees. They are not among `places`. */
  readonly keptPlaces: number;
};

/**
 * Returns the pools of a round: none without a quota, one per kind if places are split by kind, and otherwise one. A
 * frozen nominee with a rank holds its place too. One that withdraws frees it.
 */
export function roundPlacePools(
  { candidates, flagPlaces, meritPlaces = 0, placesByKind, results, withdrawn = [] }: SessionPlaces,
  round: number,
): PlacePool[] {
  if (flagPlaces === undefined) return [];
  const left = withdrawnIds({ withdrawn }, round);
  const chosen = results
    .filter((result) => result.round < round)
    .flatMap((result) => result.candidates)
    .filter(({ outcome, why, rank }) => outcome === "chosen" || (why === "frozen" && rank !== undefined))
    .filter(({ nominationId }) => !left.has(nominationId));
  const buildPool = (members: readonly Candidate[], places: number): PlacePool => {
    const nominationIds = members.filter(hasLimitedPlaces).map(({ nominationId }) => nominationId);
    const taken = chosen.filter(({ nominationId }) => nominationIds.includes(nominationId));
    return {
      nominationIds,
      places: places - taken.length,
      keptPlaces: taken.filter(({ why }) => why === "frozen").length,
    };
  };
  if (!placesByKind) return [buildPool(candidates, flagPlaces + meritPlaces)];
  return Object.entries(placesByKind).map(([kind, places]) =>
    buildPool(
      candidates.filter(({ placeKind }) => placeKind === kind),
      places,
    ),
  );
}

/** Returns how many flag places are still free in a round, or undefined if the session has no quota. */
export function freePlacesInRound(session: SessionPlaces, round: number): number | undefined {
  if (session.flagPlaces === undefined) return undefined;
  const previous = session.results.find((result) => result.round === round - 1);
  const tied = previous?.candidates.filter(({ why }) => why === "tie-at-last-place");
  // After a count, a kind without a tie has no nominees left to take its free places.
  const isContested = ({ nominationIds }: PlacePool): boolean =>
    tied?.some(({ nominationId }) => nominationIds.includes(nominationId)) ?? true;
  return roundPlacePools(session, round)
    .filter((pool) => !session.placesByKind || isContested(pool))
    .reduce((sum, { places }) => sum + places, 0);
}

/** Sets `placeKind` on each flag nominee: `alliance` if it is one of the given alliances, otherwise `cooperative`. */
export const withPlaceKinds = <Item extends Pick<Candidate, "award" | "organisationId" | "placeKind">>(
  candidates: readonly Item[],
  allianceIds: readonly string[],
): Item[] =>
  candidates.map((candidate) =>
    hasLimitedPlaces(candidate)
      ? {
          ...candidate,
          placeKind: allianceIds.includes(candidate.organisationId) ? "alliance" : "cooperative",
        }
      : candidate,
  );

/** Returns the members who may vote on at least one nominee of a round. Other members are not invited. */
export function roundVoters(session: Pick<Session, "candidates" | "results" | "electorate">, round: number): Voter[] {
  const candidates = roundCandidates(session, round);
  return session.electorate.filter((voter) =>
    candidates.some(({ nominationId }) => !voter.recusedFrom.includes(nominationId)),
  );
}

/** Whether a counted round decided nothing, because it had no quorum or its ballot box was damaged. */
export const hasRoundFailed = ({ results = [] }: Pick<SessionSummary, "results">, round: number): boolean =>
  results.some((result) => result.round === round && (!result.quorate || result.damage !== undefined));

/** Whether a session is unfinished, that is, neither announced nor cancelled. */
export const isSessionUnfinished = ({ state }: Pick<SessionSummary, "state">): boolean =>
  state === "open" || state === "tied" || state === "counted";

/** A session's state as displayed. `called`: invitations have been sent but voting has not opened yet. */
export type SessionDisplayState = SessionSummary["state"] | "called";

/** Returns a session's displayed state at a given time: its stored state, or `called` before voting opens. */
export const sessionDisplayState = (
  { state, opensAt, round }: Pick<SessionSummary, "state" | "opensAt" | "round">,
  now: Instant,
): SessionDisplayState => (state === "open" && round === 1 && opensAt > now ? "called" : state);

/** Returns the time of the last event that a session's minutes cover. It is their date. */
export const sessionEndTime = ({ results, closesAt, chairDecision, chairWait }: SessionHead): Instant =>
  chairDecision?.at ?? chairWait?.lapsed ?? results.at(-1)?.countedAt ?? closesAt;
