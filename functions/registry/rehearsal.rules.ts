import type { LocalDate } from "../../schemas/primitives.ts";
import type { CandidateResult, Session, SessionResult } from "../../schemas/session.ts";
import type { VoteRegulation } from "../../schemas/vote-regulation.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { applyRegulation, sessionRule } from "../votes/applicable-rule.rules.ts";
import { tally } from "../votes/count/tally.rules.ts";
import { placesLeft } from "../votes/open/places.rules.ts";
import { finalResults, lastTie } from "../votes/results.rules.ts";
import { candidatesOf, hasPlaces, withPlaceKinds } from "../../schemas/rules/rounds.rules.ts";
import { asCounted } from "../votes/seats.rules.ts";
import { publishedResults, type PublishedResult } from "../votes/secrecy.rules.ts";

/** A result that would be another one by a new rule. */
export type Difference = {
  readonly session: Pick<Session, "id" | "title" | "bodyName" | "opensAt">;
  readonly then: PublishedResult;
  readonly now: PublishedResult;
  /** After how many rounds each of them stands. */
  readonly rounds: { readonly then: number; readonly now: number };
};

/** What a new rule would have changed, in the sessions that were looked at. */
export type Rehearsal = {
  readonly differences: readonly Difference[];
  /** Sessions that were counted again. */
  readonly looked: number;
  /** The days on which the first and the last of all that were read opened; nothing when there are none. */
  readonly days?: { readonly first: LocalDate; readonly last: LocalDate };
  /** Sessions that will open when the rule is in force, and keep the one by which their members were invited. */
  readonly called: readonly string[];
  /** Where older ones begin, when there are more. */
  readonly next?: string;
};

/**
 * The results of an announced session that would be others, had it been counted by a regulation.
 * Withheld counts are left out, because trying rules on them would reveal them.
 */
export const differencesIn = (session: Session, regulation: VoteRegulation): Difference[] => {
  const again = countedAgain(session, regulation);
  const before = finalResults(session);
  return finalResults(again).flatMap((now) => {
    const then = before.find(({ nominationId }) => nominationId === now.nominationId);
    if (!then || then.withheld || cameTo(then) === cameTo(now)) return [];
    const rounds = { then: session.results.length, now: again.results.length };
    return [{ session, then, now, rounds }];
  });
};

/** A tie that the chair never had before it decides nothing yet. */
const cameTo = ({ outcome, why }: CandidateResult) =>
  why === "tie-at-last-place" ? `${outcome} ${why}` : outcome;

/** The rounds of a session as the regulation has them, up to where it would have needed another vote. */
const countedAgain = (session: Session, regulation: VoteRegulation): Session => {
  const day = dayOf(session.opensAt);
  const rules = Object.fromEntries(
    session.candidates.map(({ award }) => {
      const rule = sessionRule(session, award, day);
      return [award, regulation.awards.includes(award) ? applyRegulation(rule, regulation) : rule];
    }),
  );
  const { chairDecision, chairWait, ...rest } = session;
  let again: Session = { ...rest, ...placesUnder(session, regulation), rules, results: [] };
  for (const stored of session.results) {
    const { round, damage } = stored;
    if (called(candidatesOf(again, round)) !== called(stored.candidates)) break;
    const { candidates, ...numbers } = tally({
      session: asCounted(again, stored),
      round,
      day,
      ballots: ballotsOf(stored),
      gone: leftOut(stored, "withdrawn"),
      frozen: leftOut(stored, "frozen"),
      damaged: damage !== undefined,
    });
    const counted = candidates.map((one) => ({ reasons: [], entries: [], ...one }));
    again = {
      ...again,
      results: [...again.results, { ...stored, ...numbers, candidates: counted }],
    };
  }
  // The chair settled one tie, and no other.
  const sameTie = tieOf(again) === tieOf(session);
  return {
    ...again,
    ...(sameTie && chairDecision && { chairDecision }),
    ...(sameTie && chairWait && { chairWait }),
  };
};

/** The session's own places, divided as the regulation says. */
const placesUnder = (
  { candidates, electorate, flagPlaces }: Session,
  { awards, changes }: VoteRegulation,
): Partial<Session> => {
  const flag = candidates.find(hasPlaces);
  if (flagPlaces === undefined || !changes.placesByKind || !flag || !awards.includes(flag.award))
    return {};
  const allianceIds = electorate.map(({ organisationId }) => organisationId);
  return {
    placesByKind: undefined,
    ...placesLeft({
      seasonPlaces: flagPlaces,
      byKind: changes.placesByKind,
      allianceIds,
      earlier: [],
    }),
    candidates: withPlaceKinds(candidates, allianceIds),
  };
};

const called = (nominees: readonly { readonly nominationId: string }[]): string =>
  nominees.map(({ nominationId }) => nominationId).join(" ");

const tieOf = (session: Session): string => {
  const tie = lastTie(session);
  return tie ? `${called(tie.tied)} ${tie.places}` : "";
};

const leftOut = ({ candidates }: SessionResult, why: CandidateResult["why"]): Set<string> =>
  new Set(candidates.filter((one) => one.why === why).map(({ nominationId }) => nominationId));

/** As many ballots as were counted, with the answers of all of them in the first: who gave which is not known. */
const ballotsOf = (result: SessionResult) => {
  const answers = publishedResults(result).flatMap(
    ({ nominationId, agree, disagree, returned, abstain }) =>
      (
        [
          ["agree", agree],
          ["disagree", disagree],
          ["return", returned],
          ["abstain", abstain],
        ] as const
      ).flatMap(([choice, count]) =>
        Array.from({ length: count }, () => ({ nominationId, choice })),
      ),
  );
  return Array.from({ length: result.present }, (_, at) => ({ answers: at === 0 ? answers : [] }));
};
