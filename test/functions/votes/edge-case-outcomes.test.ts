import { describe, expect, it } from "vitest";
import { describeResult } from "#functions/votes/results/results.rules.ts";
import { tallyRound } from "#functions/votes/results/tally.rules.ts";
import { sessionRule } from "#functions/votes/session/applicable-rule.rules.ts";
import { findIneligibilityReason } from "#functions/votes/session/open/eligibility.rules.ts";
import { openingMessages } from "#functions/votes/session/open/opening.messages.ts";
import { sessionMessages } from "#functions/votes/session/sessions.messages.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";

const day = "2022-10-10";
type Choice = BallotAnswer["choice"];

/**
 * Tallies the ballots and returns the outcomes with their result and quorum sentences in both
 * languages.
 */
const describeOutcome = (session: Session, ballots: readonly (readonly Choice[])[], round = session.round) => {
  const { candidates, present, mayVote, quorum, quorate } = tallyRound({
    session,
    round,
    day,
    gone: new Set<string>(),
    ballots: ballots.map((choices) => ({
      answers: choices.map((choice, index) => ({ nominationId: anId("n", index + 1), choice })),
    })),
  });
  return {
    outcomes: candidates.map(({ outcome }) => outcome),
    vi: candidates.map((result) => describeResult(result, round, "vi")),
    en: candidates.map((result) => describeResult(result, round, "en")),
    quorum: (["vi", "en"] as const).map((language) => {
      const { show } = sessionMessages[language];
      const end = quorate ? show.quorate : show.inquorate;
      return `${show.quorum(present, mayVote, quorum)} ${end}`;
    }),
  };
};
const repeatBallot = (count: number, ...choices: Choice[]) => Array.from({ length: count }, () => choices);

describe("edge-case outcomes", () => {
  it("all abstain: no nominee is chosen, and the sentence says that every ballot abstained", () => {
    const { outcomes, vi, en } = describeOutcome(aSession({ nominees: 1 }), repeatBallot(5, "abstain"));
    expect([outcomes, vi, en]).toEqual([
      ["not-chosen"],
      ["Không đạt: mọi phiếu đều chọn “Không có ý kiến”, tức 0/5 phiếu đồng ý, cần ít nhất 4."],
      ["Did not pass: every ballot abstained, so 0 of 5 agree, 4 needed."],
    ]);
  });

  it("a tie for the last place: goes to a second round", () => {
    const session = aSession({ nominees: 2 }, { flagPlaces: 1 });
    const { outcomes, vi, en } = describeOutcome(session, repeatBallot(5, "agree", "agree"));
    expect(outcomes).toEqual(["second-round", "second-round"]);
    expect([vi[0], en[0]]).toEqual([
      "Bằng phiếu (5/5), và bằng điểm thẩm định nếu có, ở vị trí cuối cùng, nên bỏ phiếu vòng hai.",
      "Tied for the last place (5 of 5 agree), so there is a second round.",
    ]);
  });

  it("a quorum missed by one: nothing is decided, but one more ballot would decide", () => {
    const session = aSession({ nominees: 1 });
    const missed = describeOutcome(session, repeatBallot(3, "agree"));
    expect([missed.outcomes, missed.vi, missed.en]).toEqual([
      ["waiting"],
      ["Không đủ số thành viên bỏ phiếu, nên hồ sơ được giữ lại cho phiên sau."],
      ["Too few members voted, so the nomination is kept for a later session."],
    ]);
    expect(missed.quorum).toEqual([
      "3 trên 5 thành viên được bỏ phiếu đã bỏ phiếu; cần ít nhất 4. Phiên không đủ số thành viên, nên chưa quyết định gì; các đề nghị được giữ lại chờ phiên sau.",
      "3 of 5 eligible members voted; at least 4 were needed. There was no quorum, so nothing was decided; the nominations are kept for a later session.",
    ]);
    expect(describeOutcome(session, repeatBallot(4, "agree")).outcomes).toEqual(["chosen"]);
  });

  it("all members recused: the nominee waits and no zero counts are shown", () => {
    const electorate = [1, 2, 3].map((number) => aVoter(number, [1]));
    const { outcomes, vi, en, quorum } = describeOutcome(aSession({ nominees: 1 }, { electorate }), []);
    expect([outcomes, vi, en]).toEqual([
      ["waiting"],
      [
        "Mọi thành viên đều có liên quan đến đối tượng này, không ai được bỏ phiếu, nên hồ sơ được giữ lại cho phiên sau.",
      ],
      ["Every member is connected with this nominee, so no one may vote. The nomination is kept for a later session."],
    ]);
    expect(quorum.join(" ")).toMatch(/^Không thành viên nào được bỏ phiếu, .*No member may vote, /u);
    expect(quorum.join(" ")).not.toMatch(/\b0\b/u);
  });

  it("an electorate of one: the session is not opened, because the vote would not be secret", () => {
    const electorate = [aVoter(1)];
    const list = { candidate: aCandidate(1), gaps: [], concerns: [] };
    const why = findIneligibilityReason({
      ...list,
      electorate,
      day,
      rule: sessionRule({}, "FLAG_VCA", day),
    });
    expect(why).toEqual({ kind: "not-secret", mayVote: 1 });
    const sentences = (["vi", "en"] as const).map((language) =>
      openingMessages[language].why["not-secret"](1, sessionRules.minVotersForSecrecy),
    );
    expect(sentences).toEqual([
      "Sau khi trừ người có liên quan đến đối tượng, chỉ còn 1 người bỏ phiếu; cần ít nhất 3 để phiếu được kín.",
      "Excluding those connected with the nominee, only 1 member may vote. A secret vote needs at least 3.",
    ]);
    // An older session with one member is still counted, and described in the singular.
    const { outcomes, quorum } = describeOutcome(aSession({ nominees: 1 }, { electorate }), repeatBallot(1, "agree"));
    expect(outcomes).toEqual(["chosen"]);
    expect(quorum[1]).toContain("1 of 1 eligible member voted; at least 1 was needed.");
  });
});
