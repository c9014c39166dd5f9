// @module-tag premerge

import { describe, expect, it } from "vitest";
import { describeResult, finalResults } from "#functions/votes/results/results.rules.ts";
import { type CandidateTally, tallyRound } from "#functions/votes/results/tally.rules.ts";
import { resolveSessionRules } from "#functions/votes/session/applicable-rule.rules.ts";
import { selectListRules } from "#functions/votes/session/contested-list.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { VotingBody } from "#schemas/rules/votes/regulation-scope.rules.ts";
import { compareVotesWithScores } from "#schemas/rules/votes/votes-and-scores.rules.ts";
import type { VoteChoice } from "#schemas/votes/ballot-answer.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aSessionWithResults } from "#test/support/a-session-with-results.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";

const day = "2024-10-10";
const choices: Partial<Record<string, VoteChoice>> = { y: "agree", n: "disagree", r: "return", a: "abstain" };
const council: VotingBody = { body: "council" };
const cluster: VotingBody = { body: "cluster" };
const bloc: VotingBody = { body: "cluster", allianceId: "lm-1" };

/** One letter of `choices` for each member. `-` is silence, and `x` is a recusal. */
type Column = string;

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}

/** Every way in which interchangeable members can answer with these letters. */
function listColumns(members: number, [letter = "", ...others]: string): Column[] {
  if (others.length === 0) return [letter.repeat(members)];
  return range(0, members).flatMap((count) =>
    listColumns(members - count, others.join("")).map((rest) => letter.repeat(count) + rest),
  );
}

/** Opens a vote with one nominee for each column, under the rules that a new session stores. */
function aVote(body: VotingBody, award: AwardCode, columns: readonly Column[], places: Partial<Session> = {}): Session {
  const candidates = columns.map((_, index) => aCandidate(index, { award, appraisedScore: 90 }));
  const electorate = Array.from(columns[0] ?? "", (_, seat) =>
    aVoter(
      seat,
      columns.flatMap((column, index) => (column[seat] === "x" ? [index] : [])),
    ),
  );
  const rules = selectListRules({ candidates, ...places }, resolveSessionRules(body, candidates, day, []), []);
  return aSession({}, { ...body, flagPlaces: undefined, ...places, candidates, electorate, rules });
}

function underReleasedRule(session: Session): Session {
  const rules = Object.entries(session.rules ?? {}).map(([award, rule]) => [
    award,
    { ...rule, secondChance: undefined },
  ]);
  return { ...session, rules: Object.fromEntries(rules) as Session["rules"] };
}

function count(session: Session, columns: readonly Column[]) {
  const ballots = session.electorate.map((_, seat) => ({
    answers: columns.flatMap((column, index) => {
      const choice = choices[column.charAt(seat)];
      return choice ? [{ nominationId: anId("n", index), choice }] : [];
    }),
  }));
  return tallyRound({
    session,
    round: session.results.length + 1,
    day,
    ballots: ballots.filter(({ answers }) => answers.length > 0),
    gone: new Set(),
  });
}

function verdictOf({ outcome, why }: CandidateTally): string {
  return `${outcome}: ${why}`;
}

function countInCouncil(award: AwardCode, column: Column): CandidateTally {
  return count(aVote(council, award, [column]), [column]).candidates[0]!;
}

describe("every council of up to 11 members with a quorum", () => {
  const awards = ["MERIT_BCH", "FLAG_VCA", "FIGHTER_SECTOR"] as const;
  const columns = range(3, 11).flatMap((members) =>
    range(0, 2).flatMap((recused) => listColumns(members - recused, "ynra-").map((rest) => "x".repeat(recused) + rest)),
  );
  const cases = awards.flatMap((award) =>
    columns.flatMap((column) => {
      const session = aVote(council, award, [column]);
      const { quorate, candidates } = count(session, [column]);
      return quorate ? [{ award, column, session, result: candidates[0]! }] : [];
    }),
  );

  it("rejects no nominee who could pass, and on whom nobody disagrees or abstains", () => {
    const unopposed = cases.filter(
      ({ column, result }) => !/[na]/u.test(column) && result.members - result.recused >= result.needed,
    );
    expect(unopposed.length).toBeGreaterThan(900);
    expect(unopposed.filter(({ result }) => result.outcome === "not-chosen")).toEqual([]);
  });

  it("turns no return or wait into a rejection when a silent member agrees", () => {
    // With fewer than three ballots a nominee waits whatever they say.
    const spared = cases
      .filter(({ column }) => column.includes("-") && column.replaceAll(/[x-]/gu, "").length >= 3)
      .filter(({ result }) => result.outcome === "returned" || result.outcome === "waiting");
    expect(new Set(spared.map(({ result }) => result.outcome))).toEqual(new Set(["returned", "waiting"]));

    const rejected = spared.filter(
      ({ award, column }) => countInCouncil(award, column.replace("-", "y")).outcome === "not-chosen",
    );
    expect(rejected).toEqual([]);
  });

  it("changes only rejections of the released rule, and chooses nobody else", () => {
    const changes = cases.flatMap(({ column, session, result }) => {
      const { outcome } = count(underReleasedRule(session), [column]).candidates[0]!;
      return outcome === result.outcome ? [] : [`${outcome} to ${result.outcome}`];
    });
    expect(new Set(changes)).toEqual(new Set(["not-chosen to returned", "not-chosen to waiting"]));
  });
});

describe.each([
  ["cluster", cluster],
  ["bloc", bloc],
])("every %s of up to 7 members with a quorum", (_name, body) => {
  /** The first member is the nominee's own. Each of two rivals gets every vote or none. */
  const lists = range(4, 7).flatMap((members) =>
    listColumns(members - 1, "ynra-").flatMap((rest) =>
      ["yy", "yn", "nn"].map((rivals) => [
        `x${rest}`,
        ...Array.from(rivals, (letter) => letter + rest.replaceAll(/[^-]/gu, letter)),
      ]),
    ),
  );
  const cases = range(1, 3).flatMap((flagPlaces) =>
    lists.flatMap((columns) => {
      const { quorate, candidates } = count(aVote(body, "FLAG_VCA", columns, { flagPlaces }), columns);
      const takers = candidates.filter(({ outcome, why }) => outcome === "chosen" || why === "tie-at-last-place");
      return quorate ? [{ columns, result: candidates[0]!, isPlaceFree: takers.length < flagPlaces }] : [];
    }),
  );

  it("rejects no nominee on whom nobody disagrees or abstains while a place is free", () => {
    const unopposed = cases.filter(({ columns, isPlaceFree }) => isPlaceFree && !/[na]/u.test(columns[0]!));
    expect(unopposed.length).toBeGreaterThan(100);
    expect(unopposed.filter(({ result }) => result.outcome === "not-chosen")).toEqual([]);
  });

  it("returns no dossier when no place is free", () => {
    const verdicts = cases.filter(({ isPlaceFree }) => !isPlaceFree).map(({ result }) => verdictOf(result));
    expect(verdicts).toContain("not-chosen: no-place-left");
    expect(verdicts).not.toContain("returned: asked-to-supplement");
  });

  it("says that no place was left only if none was", () => {
    expect(cases.filter(({ result, isPlaceFree }) => isPlaceFree && result.why === "no-place-left")).toEqual([]);
  });

  it("lets no nominee wait for a silent member", () => {
    expect(cases.filter(({ result }) => result.outcome === "waiting")).toEqual([]);
  });
});

function announce(session: Session, columns: readonly Column[]): Session {
  const votes = session.electorate.map((_, seat) =>
    columns[0]?.[seat] === "-" ? undefined : columns.map((column) => choices[column.charAt(seat)] ?? "abstain"),
  );
  return aSessionWithResults(session, [{ votes }]);
}

it("keeps the words of a return under the released rule, which the audit chain holds", () => {
  const columns = ["yyyyyyyrrrr"];
  const session = announce(underReleasedRule(aVote(council, "FLAG_VCA", columns)), columns);
  expect(describeResult(finalResults(session)[0]!, 1, "vi")).toBe(
    "Chưa đạt (7/11, cần 9); 4 thành viên, từ một phần ba trở lên, đề nghị bổ sung hồ sơ.",
  );
});

it("leaves a waiting nominee out of the fairness report's ranks", () => {
  const columns = ["yyyyyyyyn--", "yyyyyyyyy--", "nnnnnnnnn--"];
  const [comparison] = compareVotesWithScores(announce(aVote(council, "FLAG_VCA", columns), columns));
  expect(comparison?.nominees.map(({ nominationId }) => nominationId).toSorted()).toEqual([anId("n", 1), anId("n", 2)]);
});
