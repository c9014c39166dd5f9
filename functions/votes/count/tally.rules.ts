import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Answer, Candidate, CandidateResult, Session } from "../../../schemas/session.ts";
import type { VoteRule } from "../../../schemas/vote-rule.ts";
import { sessionRule } from "../applicable-rule.rules.ts";
import { candidatesOf, hasPlaces, poolsOf, votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { type Count, countAnswers, quorumForAll } from "../thresholds.rules.ts";

/** The opened ballots of a round, and what became of the list meanwhile. */
type Poll = {
  readonly session: Pick<
    Session,
    | "electorate"
    | "candidates"
    | "results"
    | "flagPlaces"
    | "placesByKind"
    | "regulations"
    | "rules"
  >;
  readonly round: number;
  /** The day whose rules apply. */
  readonly day: LocalDate;
  readonly ballots: readonly {
    readonly answers: readonly Pick<Answer, "nominationId" | "choice">[];
  }[];
  /** Nominations that are no longer before this body: withdrawn, or returned otherwise. */
  readonly gone: ReadonlySet<string>;
  /** Nominations that are before it and frozen: whatever the ballots say, nothing is decided. */
  readonly frozen?: ReadonlySet<string>;
  /** Ballots were exchanged, added or removed: what is left of them decides nothing. */
  readonly damaged?: boolean;
};

/** How a nominee came out, before reasons and codes are laid beside it. */
export type Counted = Omit<CandidateResult, "reasons" | "entries">;

/** What a round comes to. */
type Tally = {
  readonly members: number;
  readonly mayVote: number;
  readonly present: number;
  readonly quorum: number;
  readonly quorate: boolean;
  readonly candidates: readonly Counted[];
};

type Verdict = Pick<CandidateResult, "outcome" | "why">;

/**
 * Counts a round over all members, in integers. Everything that can happen has a defined result:
 * without a quorum, where nobody may vote, or while it is frozen, a nomination is left waiting; a tie for the last place
 * that the law does not settle goes to a second round, and after the last one to nobody.
 */
export const tally = (poll: Poll): Tally => {
  const { session, round, day, ballots, gone, frozen = nobody, damaged = false } = poll;
  const { electorate } = session;
  const out = { gone, frozen, damaged };
  const candidates = candidatesOf(session, round);
  const answers = ballots.flatMap((ballot) => ballot.answers);
  const mayVote = votersOf(session, round).length;
  const quorum = quorumForAll(candidates, electorate, day, session);
  const quorate = ballots.length >= quorum && mayVote > 0;

  const counts = candidates.map((candidate) => {
    const rule = sessionRule(session, candidate.award, day);
    const count = countAnswers(candidate, electorate, answers, rule);
    const cast = count.agree + count.disagree + count.returned + count.abstain;
    return {
      candidate,
      rule,
      count,
      enoughBallots: quorate && cast >= rule.minBallots,
    };
  });
  const runners = counts
    .filter(({ enoughBallots }) => enoughBallots)
    .filter(({ candidate, count }) => hasPlaces(candidate) && mayWin(count, candidate, out))
    .map(({ candidate, rule, count }) => ({
      ...candidate,
      appraisedScore: rule.ties === "by-score" ? candidate.appraisedScore : undefined,
      agree: count.agree,
      preferred: isPreferred(candidate, rule),
    }));
  const standings = new Map(
    poolsOf(session, round).flatMap(({ nominationIds, places }) => [
      ...fillPlaces(
        runners.filter(({ nominationId }) => nominationIds.includes(nominationId)),
        places,
      ),
    ]),
  );

  return {
    members: electorate.length,
    mayVote,
    present: ballots.length,
    quorum,
    quorate,
    candidates: counts.map(({ candidate, rule, count, enoughBallots }) => {
      const standing = standings.get(candidate.nominationId);
      const { passed, sentBack, ...numbers } = count;
      const verdict =
        before(candidate, count, out, enoughBallots) ??
        verdictOf({ passed, sentBack }, standing, round < rule.rounds);
      return {
        nominationId: candidate.nominationId,
        name: candidate.name,
        award: candidate.award,
        ...numbers,
        ...(standing && { rank: standing.rank }),
        ...(verdict.why === "women-first" && candidate.workers && { workers: candidate.workers }),
        ...verdict,
      };
    }),
  };
};

type Out = Required<Pick<Poll, "gone" | "frozen" | "damaged">>;

const nobody: ReadonlySet<string> = new Set();

const mayWin = (count: Count, { nominationId }: Candidate, { gone, frozen }: Out) =>
  count.passed && !gone.has(nominationId) && !frozen.has(nominationId);

/** What is decided before any vote is looked at. */
const before = (
  { nominationId }: Candidate,
  { members, recused }: Count,
  { gone, frozen, damaged }: Out,
  enoughBallots: boolean,
): Verdict | undefined => {
  if (gone.has(nominationId)) return { outcome: "not-chosen", why: "withdrawn" };
  if (damaged) return { outcome: "waiting", why: "ballots-damaged" };
  if (frozen.has(nominationId)) return { outcome: "waiting", why: "frozen" };
  if (members === recused) return { outcome: "waiting", why: "nobody-may-vote" };
  if (!enoughBallots) return { outcome: "waiting", why: "no-quorum" };
  return undefined;
};

const verdictOf = (
  { passed, sentBack }: Pick<Count, "passed" | "sentBack">,
  standing: Standing | undefined,
  anotherRound: boolean,
): Verdict => {
  if (!passed) {
    return sentBack
      ? { outcome: "returned", why: "asked-to-supplement" }
      : { outcome: "not-chosen", why: "below-threshold" };
  }
  switch (standing?.place) {
    case undefined:
    case "taken":
      return { outcome: "chosen", why: standing?.byLaw ? "women-first" : "passed" };
    case "beyond":
      return { outcome: "not-chosen", why: standing.byLaw ? "women-first" : "beyond-quota" };
    case "tied":
      return { outcome: anotherRound ? "second-round" : "not-chosen", why: "tie-at-last-place" };
  }
};

type Runner = Pick<Candidate, "nominationId" | "appraisedScore"> & {
  readonly agree: number;
  /** The law of the day puts it before others who are equal. */
  readonly preferred: boolean;
};

const isPreferred = ({ workers }: Candidate, { womenFirst }: VoteRule): boolean =>
  workers !== undefined &&
  womenFirst !== undefined &&
  workers.women * 100 >= womenFirst.percent * workers.all;

/** Where a nominee who passed stands for one of the places. */
type Standing = {
  readonly rank: number;
  readonly place: "taken" | "tied" | "beyond";
  /** Votes and score left it equal with others, of whom the law prefers some. */
  readonly byLaw: boolean;
};

const ahead = (one: Runner, two: Runner): boolean =>
  one.agree > two.agree ||
  (one.agree === two.agree && (one.appraisedScore ?? -1) > (two.appraisedScore ?? -1));

/**
 * Gives places by agreeing votes, then by appraised score. Nominees equal in both share a rank; where
 * there is not room for all of them, those whom the law prefers go first, and where that does not part them,
 * none of them has the place yet.
 */
const fillPlaces = (runners: readonly Runner[], places: number): ReadonlyMap<string, Standing> =>
  new Map(runners.map((runner) => [runner.nominationId, standingOf(runner, runners, places)]));

const standingOf = (runner: Runner, runners: readonly Runner[], places: number): Standing => {
  const before = runners.filter((other) => ahead(other, runner)).length;
  const equal = runners.filter((other) => !ahead(other, runner) && !ahead(runner, other));
  const alike = equal.filter(({ preferred }) => preferred === runner.preferred);
  const byLaw = placeOf(before, equal.length, places) === "tied" && alike.length < equal.length;
  const first = byLaw && !runner.preferred ? before + equal.length - alike.length : before;
  const place = placeOf(first, byLaw ? alike.length : equal.length, places);
  return { rank: first + 1, place, byLaw };
};

/** What so many equals get who have so many before them. */
const placeOf = (before: number, equals: number, places: number): Standing["place"] => {
  if (before + equals <= places) return "taken";
  return before < places ? "tied" : "beyond";
};
