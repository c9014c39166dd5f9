import { describe, expect, it } from "vitest";
import { toFormInput } from "#functions/platform/forms/form.rules.ts";
import { finalResults, findFinalTie } from "#functions/votes/results/results.rules.ts";
import { resolveVoteRule } from "#functions/votes/session/applicable-rule.rules.ts";
import { chairMessages } from "#functions/votes/tie/chair.messages.ts";
import { tieBreakForm } from "#functions/votes/tie/chair.rules.ts";
import { roundPlacePools } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { aSessionWithResults, type Vote } from "#test/support/a-session-with-results.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";

const rule = resolveVoteRule({ body: "cluster" }, "FLAG_VCA", "2022-10-10", []);
const count = (changes: Partial<VoteRule>, overrides: Partial<Session>, votes: readonly Vote[]) =>
  aSessionWithResults(aSession({}, { rules: { FLAG_VCA: { ...rule, ...changes } }, ...overrides }), [{ votes }]);
const yes = "agree";
const no = "disagree";

describe("six members, one recused and one absent, of whom three agree", () => {
  it.each([
    ["counted", "without-recused", 5, "not-chosen"],
    ["counted", "all-members", 6, "not-chosen"],
    ["left-out", "without-recused", 4, "chosen"],
    ["left-out", "all-members", 5, "not-chosen"],
  ] as const)("with absent members %s and basis %s", (absent, basis, total, outcome) => {
    const electorate = [aVoter(1, [1]), ...[2, 3, 4, 5, 6].map((number) => aVoter(number))];
    const votes = [undefined, [yes], [yes], [yes], [no]];
    const session = count({ absent, basis }, { electorate, candidates: [aCandidate(1)] }, votes);
    expect(finalResults(session)).toMatchObject([{ basis: total, outcome }]);
  });
});

describe("one place for an alliance and two for cooperatives", () => {
  const placesByKind = { alliance: 1, cooperative: 2 };
  const divided = {
    flagPlaces: 3,
    placesByKind,
    candidates: [1, 2, 3, 4, 5].map((number) =>
      aCandidate(number, { placeKind: number <= 2 ? "alliance" : "cooperative" }),
    ),
  };
  const withLastBallot = (last: Vote, changes: Partial<VoteRule> = {}) =>
    count(changes, divided, [...Array<Vote>(4).fill([yes, yes, yes, yes, yes]), last]);

  it("makes the chair settle each kind's tie within its own places", () => {
    const session = withLastBallot([yes, yes, yes, yes, yes], { rounds: 1 });
    expect(findFinalTie(session)?.places).toBe(3);
    const offered = divided.candidates.map(({ nominationId }) => nominationId);
    const choose = (...numbers: number[]) =>
      tieBreakForm("vi", divided.candidates, {
        offered,
        places: 3,
        pools: roundPlacePools(session, 2),
      }).parse(toFormInput({ chosen: numbers.map((number) => anId("n", number)), reason: "Bền hơn" }));
    expect(choose(1, 2, 3).errors).toEqual([{ field: "chosen", message: chairMessages.vi.errors.kinds() }]);
    expect(choose(2, 3, 5).values?.chosen).toHaveLength(3);
  });
});
