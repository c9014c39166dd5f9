import { womenFirst } from "../../schemas/catalogue/vote-rules.ts";
import type { Language } from "../../schemas/primitives.ts";
import type { CandidateResult, Session } from "../../schemas/session.ts";
import { placesOf, type SessionPlaces } from "../../schemas/rules/rounds.rules.ts";
import { publishedResults, type PublishedResult } from "./secrecy.rules.ts";
import { voteWords } from "./votes.messages.ts";

/**
 * How each nominee came out in the end, in the order of the list: what the last round says, and
 * where that was a tie, what the chair of the session decided. Whoever was frozen when the results
 * were given out got none. Counts that would reveal a ballot are withheld.
 */
export const finalResults = (session: CountedSession): PublishedResult[] =>
  lastResults(session, session.results.flatMap(publishedResults));

/** `finalResults` with nothing withheld: only for verifying records, never for display. */
export const unredactedResults = (session: CountedSession): CandidateResult[] =>
  lastResults(
    session,
    session.results.flatMap((result) => result.candidates),
  );

type CountedSession = Pick<
  Session,
  "candidates" | "results" | "chairDecision" | "chairWait" | "heldBack"
>;

const lastResults = (
  session: CountedSession,
  counted: readonly PublishedResult[],
): PublishedResult[] =>
  session.candidates.flatMap(({ nominationId }) => {
    const last = counted.findLast((one) => one.nominationId === nominationId);
    return last ? heldBack(session, settled(session, last)) : [];
  });

const heldBack = (
  { heldBack: held }: Pick<Session, "heldBack">,
  result: CandidateResult,
): CandidateResult =>
  held?.nominationIds.includes(result.nominationId) === true
    ? { ...result, outcome: "waiting", why: "frozen" }
    : result;

/** A tie that nobody settled leaves its nominees waiting: none of them has lost. */
const settled = (
  { chairDecision, chairWait }: Pick<Session, "chairDecision" | "chairWait">,
  result: CandidateResult,
): CandidateResult => {
  if (result.outcome !== "not-chosen" || result.why !== "tie-at-last-place") return result;
  if (chairDecision) {
    const chosen = chairDecision.chosen.includes(result.nominationId);
    return { ...result, outcome: chosen ? "chosen" : "not-chosen", why: "chair-decided" };
  }
  return chairWait?.lapsed === undefined
    ? result
    : { ...result, outcome: "waiting", why: "chair-silent" };
};

/** Nominees who were equal at the last place after the last round, and the places left for them. */
type LastTie = {
  readonly tied: readonly CandidateResult[];
  readonly places: number;
};

/** The tie that the rounds of a session left to its chair; nothing when they left none. */
export const lastTie = (session: SessionPlaces): LastTie | undefined => {
  const last = session.results.at(-1);
  if (!last) return undefined;
  const tied = last.candidates.filter(
    ({ outcome, why }) => outcome === "not-chosen" && why === "tie-at-last-place",
  );
  const places = placesOf(session, last.round + 1) ?? 0;
  return tied.length > 0 && places > 0 ? { tied, places } : undefined;
};

const sentencesWithoutCounts: ReadonlySet<CandidateResult["why"]> = new Set([
  "no-quorum",
  "ballots-damaged",
  "nobody-may-vote",
  "frozen",
  "withdrawn",
]);

/** Why a nominee came out so, in one sentence with its numbers. */
export const resultSentence = (
  result: Pick<
    PublishedResult,
    | "why"
    | "outcome"
    | "agree"
    | "disagree"
    | "returned"
    | "abstain"
    | "basis"
    | "needed"
    | "rank"
    | "workers"
    | "withheld"
  >,
  round: number,
  language: Language,
): string =>
  result.withheld && !sentencesWithoutCounts.has(result.why)
    ? voteWords[language].withheld
    : voteWords[language].why[result.why]({
        ...result,
        rank: result.rank ?? 0,
        law: womenFirst,
        round,
        again: result.outcome === "second-round",
        chosen: result.outcome === "chosen",
        silent: result.abstain > 0 && result.agree + result.disagree + result.returned === 0,
      });
