import { expect, it } from "vitest";
import { buildSessionCancelledMail } from "#functions/votes/results/cancellation.mails.ts";
import { buildOpenerResultMail, buildVoterResultMail } from "#functions/votes/results/results.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { aCandidate, aSession } from "#test/support/a-session.ts";

const publicUrl = "https://suyton.example";
const candidates = [aCandidate(1)];
const uncounted = { agree: 0, disagree: 0, returned: 0, abstain: 0, reasons: [], outcome: "waiting" };
const round = { round: 1, quorate: false, present: 1, mayVote: 5, quorum: 4 };
const inquorate = {
  ...aSession({}, { candidates }),
  state: "announced",
  body: "cluster",
  allianceId: "lm-kon-tum",
  clusterId: "khoi-1",
  results: [{ ...round, candidates: candidates.map((one) => ({ ...one, ...uncounted })) }],
} as ReturnType<typeof aSession>;
const opener = { personId: inquorate.openedBy, name: "Lê Thị Hoa", email: "hoa@mau.example" };
const asksForSession = (mail: Mail) => JSON.stringify(mail).includes("/sessions/new?");

it("asks a bloc's opener for a new session after a missed quorum", () => {
  expect(asksForSession(buildOpenerResultMail(inquorate, opener, publicUrl))).toBe(true);
});

it("does not ask an opener who has lost her seat, and so is told only as a voter", () => {
  expect(
    asksForSession(buildVoterResultMail(inquorate, opener, publicUrl, { isSeated: true, hasLiveLink: false })),
  ).toBe(false);
});

it.each([true, false])("asks a cancelled session's opener only if she may still manage it: %s", (isActingOpener) => {
  const cancelled = { ...inquorate, state: "cancelled" } as const;
  expect(asksForSession(buildSessionCancelledMail(cancelled, opener, publicUrl, isActingOpener))).toBe(isActingOpener);
});

function aCouncilThatChose(award: string) {
  const chosen = { ...candidates[0], ...uncounted, award, agree: 5, basis: 5, outcome: "chosen", why: "passed" };
  return { ...inquorate, body: "council", results: [{ ...round, quorate: true, candidates: [chosen] }] };
}

it.each([
  [true, `/sessions/${inquorate.id}`],
  [false, `/receipts?session=${inquorate.id}`],
])("leads a voter to the result's page only if her seat opens it: %s", (isSeated, path) => {
  const { text } = buildVoterResultMail(aCouncilThatChose("FLAG_VCA"), opener, publicUrl, {
    isSeated,
    hasLiveLink: true,
  });
  expect(text.match(/https:\S+/gu)).toEqual([publicUrl + path]);
});

it("sends the desk to no next step if the decision is drafted by itself", () => {
  const { html } = buildOpenerResultMail(aCouncilThatChose("FLAG_VCA"), opener, publicUrl);
  expect(html).toContain("tự lập dự thảo");
  expect(html).not.toContain("Việc của tôi");
});
