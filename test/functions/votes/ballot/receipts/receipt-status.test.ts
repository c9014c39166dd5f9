import { expect, it } from "vitest";
import { ReceiptStatusPage } from "#functions/votes/ballot/receipts/receipts.page.tsx";
import { aRound } from "#test/support/a-result.ts";
import { aSession } from "#test/support/a-session.ts";
import { renderPage } from "#test/support/render-component.tsx";

const results = [aRound(1, ["tied", "tied"]), { ...aRound(2, ["waits", "waits"]), present: 3, quorate: false }];
const session = aSession({}, { state: "announced", round: 2, results });

it.each([
  [1, false],
  [2, true],
])("after a second round without a quorum, the receipt of round %i asks for a new ballot: %s", (round, isAsked) => {
  const result = { status: "counted", round, votes: [] } as const;
  const page = renderPage(ReceiptStatusPage, { session, result }, { language: "vi", path: "/receipts" });
  expect(page.includes("xin bỏ phiếu lại")).toBe(isAsked);
});
