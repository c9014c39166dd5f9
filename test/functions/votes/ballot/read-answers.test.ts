import { describe, expect, it } from "vitest";
import {
  type BallotPaper,
  parseBallotAnswers,
} from "../../../../functions/votes/ballot/ballot.rules.ts";
import { aCandidate, anId } from "../../../support/a-session.ts";

const choices = ["agree", "disagree", "return", "abstain"] as const;
const fields: [string, string][] = choices.flatMap((choice, index): [string, string][] => [
  [`choice-${anId("n", index + 1)}`, choice],
  ...(choice === "return"
    ? [[`reason-${anId("n", index + 1)}`, "Thiếu thuế"] as [string, string]]
    : []),
]);
const ballotFor = (numbers: readonly number[]): BallotPaper => ({
  candidates: numbers.map((number) => aCandidate(number, { award: "MERIT_CHAIR" })),
  recused: new Set(),
  places: undefined,
});

describe("the answers of a ballot", () => {
  it("are returned in a canonical order regardless of page or form order", () => {
    const baseline = parseBallotAnswers(ballotFor([1, 2, 3, 4]), fields);
    expect(baseline).toMatchObject({ outcome: "complete", answers: { length: 4 } });
    for (const order of [
      [4, 3, 2, 1],
      [2, 4, 1, 3],
    ]) {
      expect(parseBallotAnswers(ballotFor(order), fields.toReversed())).toMatchObject({
        answers: baseline.outcome === "complete" ? baseline.answers : [],
      });
    }
  });
});
