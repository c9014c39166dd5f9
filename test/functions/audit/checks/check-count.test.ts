import { describe, expect, it } from "vitest";
import { deriveEntryCode } from "#functions/adapters/crypto/encrypt-ballot.ts";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { checkCount } from "#functions/audit/checks/check-count.rules.ts";
import type { CandidateResult, SessionResult } from "#schemas/votes/session.ts";
import { aCountedSession, withResultDigest } from "#test/support/a-counted-session.ts";

const { session, result, ballots } = aCountedSession();
const tools = { code: deriveEntryCode, sha256: sha256Hex };
const differences = (checkedResult: SessionResult, from = ballots) =>
  checkCount({ ...session, results: [checkedResult] }, checkedResult, from, tools).flatMap(
    (check) => check.differences,
  );

/** Returns the result with its first nominee changed and its digest recomputed. */
const forged = (overrides: Partial<CandidateResult>): SessionResult => {
  const [first, ...rest] = result.candidates;
  return withResultDigest({ ...result, candidates: [{ ...first!, ...overrides }, ...rest] });
};
const [first] = result.candidates;

describe("checkCount", () => {
  it("passes when a recount matches, in any ballot order", () => {
    expect(differences(result)).toEqual([]);
    expect(differences(result, ballots.toReversed())).toEqual([]);
  });

  it.each(["agree", "disagree", "returned", "abstain", "recused", "absent", "basis", "needed"] as const)(
    "detects a change to `%s`",
    (figure) => {
      const found = differences(forged({ [figure]: first![figure] + 1 }));
      expect(found).toContain(
        `HTX số 1, ${figure}: the record says ${first![figure] + 1}, but it is ${first![figure]}`,
      );
    },
  );

  it("does not reveal the counts of a recount without a quorum", () => {
    const found = differences(result, ballots.slice(0, 2));
    expect(found).toContain("HTX số 2: the result differs from the recount; its counts are secret");
    expect(found.join("\n")).not.toMatch(/, (agree|disagree|returned|abstain|result):/u);
  });

  it("reports the result sentence of a reversed outcome", () => {
    expect(differences(forged({ outcome: "not-chosen", why: "below-threshold" }))).toEqual([
      "HTX số 1, outcome: the record says not-chosen, but it is chosen",
      "HTX số 1, why: the record says below-threshold, but it is passed",
      "HTX số 1, result: the record says Không đạt: 4/5 phiếu đồng ý, cần ít nhất 4., but it is Đạt: 4/5 phiếu đồng ý, cần ít nhất 4.",
    ]);
  });

  it.each([
    ["present", 6],
    ["quorum", 1],
    ["mayVote", 5],
  ] as const)("detects a change to the round's `%s`", (figure, value) => {
    const found = differences(withResultDigest({ ...result, [figure]: value }));
    expect(found).toEqual([`${figure}: the record says ${value}, but it is ${result[figure]}`]);
  });

  it("detects a published vote that was changed, duplicated or omitted", () => {
    const { entries } = first!;
    const flipped = entries.map((entry, index) => (index === 0 ? { ...entry, choice: "disagree" as const } : entry));
    expect(differences(forged({ entries: flipped }))).toEqual([
      "HTX số 1: 1 published vote is on no ballot",
      "HTX số 1: 1 vote on a ballot was not published",
    ]);
    expect(differences(forged({ entries: [...entries, entries[0]!] }))).toEqual([
      "HTX số 1: a vote is published more than once",
    ]);
    expect(differences(forged({ entries: entries.slice(1) }))).toEqual([
      "HTX số 1: 1 vote on a ballot was not published",
    ]);
  });

  it("detects a reason that is on no ballot", () => {
    expect(differences(forged({ reasons: ["Không đủ hồ sơ"] }))).toEqual([
      "HTX số 1: the reasons for a supplement differ from those on the ballots",
    ]);
  });

  it("detects a removed, added or altered ballot", () => {
    expect(differences(result, ballots.slice(1))).toContain("present: the record says 5, but it is 4");
    const extraBallot = { ...ballots[1]!, receipt: "FFFFFFFFFFFFFFFF" };
    expect(differences(result, [...ballots, extraBallot])).toContain("HTX số 1: 1 vote on a ballot was not published");
    const altered = { ...ballots[1]!, receipt: "FFFFFFFFFFFFFFFF" };
    expect(differences(result, [ballots[0]!, altered, ...ballots.slice(2)])).toEqual([
      "HTX số 1: 1 published vote is on no ballot",
      "HTX số 1: 1 vote on a ballot was not published",
      "HTX số 2: 1 published vote is on no ballot",
      "HTX số 2: 1 vote on a ballot was not published",
    ]);
  });

  it("detects a digest that does not match the result", () => {
    const found = differences({ ...result, digest: "a".repeat(64) });
    expect(found).toEqual([`digest: the record says ${"a".repeat(64)}, but it is ${result.digest}`]);
  });

  it("excludes a nominee withdrawn before the count, as the original count did", () => {
    const found = differences(forged({ outcome: "not-chosen", why: "withdrawn" }));
    // Withdrawn nominees are not ranked, so a forged withdrawal shows up as a rank difference.
    expect(found).toContain("HTX số 1, rank: the record says 1, but it is nothing");
  });

  it("leaves a frozen nominee waiting, as the original count did, and recounts the rest", () => {
    const { rank: _rank, ...frozen } = { ...first!, outcome: "waiting", why: "frozen" } as const;
    const [, ...others] = result.candidates;
    expect(differences(withResultDigest({ ...result, candidates: [frozen, ...others] }))).toEqual([]);
    const waiting = { ...frozen, why: "no-quorum" } as const;
    expect(differences(withResultDigest({ ...result, candidates: [waiting, ...others] }))).toContain(
      "HTX số 1, why: the record says no-quorum, but it is passed",
    );
  });
});

it("detects a nominee who was left out of the result", () => {
  expect(differences(withResultDigest({ ...result, candidates: [first!] }))).toEqual([
    expect.stringMatching(/^nominees: the record says /u),
    "HTX số 2: no result is recorded",
  ]);
});
