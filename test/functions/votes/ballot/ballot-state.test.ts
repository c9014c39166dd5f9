import { describe, expect, it } from "vitest";
import { BallotStatePage, type BallotStatus } from "#functions/votes/ballot/ballot-state.page.tsx";
import type { SessionResult } from "#schemas/votes/session.ts";
import { aRound } from "#test/support/a-result.ts";
import { aSession } from "#test/support/a-session.ts";
import { renderPage } from "#test/support/render-component.tsx";

const voteAgain = "xin bỏ phiếu lại";
const withoutQuorum = (round: number) => ({ ...aRound(round, ["waits"]), present: 3, quorate: false });
const damaged = { ...aRound(1, ["waits"]), damage: { refused: 1, unmatched: 1 } };

function openLink(status: BallotStatus, results: SessionResult[], linkRound = 1): string {
  const session = aSession({}, { state: "announced", round: results.length, results });
  return renderPage(BallotStatePage, { session, status, linkRound }, { language: "vi", path: "/ballot/token" });
}

describe.each(["already-cast", "written", "compared", "by-deputy"] as const)("a ballot that is %s", (status) => {
  it.each([
    ["had no quorum", withoutQuorum(1)],
    ["had a damaged ballot box", damaged],
  ])("must be cast again if its round %s", (_case, result) => {
    const page = openLink(status, [result]);
    expect(page).toContain(voteAgain);
    expect(page).not.toContain("có hiệu lực");
  });

  it("stands if its round was counted", () => {
    expect(openLink(status, [aRound(1, ["won"])])).not.toContain(voteAgain);
  });
});

it("judges a ballot by the round of its link", () => {
  const results = [aRound(1, ["tied"]), withoutQuorum(2)];
  expect(openLink("already-cast", results, 1)).toContain("có hiệu lực");
  expect(openLink("already-cast", results, 2)).toContain(voteAgain);
});

it("speaks of no ballot to a member who cast none", () => {
  expect(openLink("closed", [withoutQuorum(1)])).not.toContain(voteAgain);
});

it.each(["already-cast", "closed"] as const)("promises no closing or result of a cancelled vote: %s", (status) => {
  const session = aSession({}, { state: "cancelled" });
  const page = renderPage(
    BallotStatePage,
    { session, status, linkRound: 1 },
    { language: "vi", path: "/ballot/token" },
  );
  expect(page).toContain("Phiên này đã hủy");
  expect(page).not.toMatch(/có hiệu lực|nhận phiếu đến|chậm nhất|được công bố/u);
});
