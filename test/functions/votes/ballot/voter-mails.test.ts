import { expect, it } from "vitest";
import { buildBallotInvitationMail } from "#functions/votes/ballot/ballot-invitation.mails.ts";
import { buildOpenerResultMail, buildVoterResultMail } from "#functions/votes/results/results.mails.ts";
import { buildBallotReminderMail } from "#functions/votes/turnout/ballot-reminder.mails.ts";
import { aCandidate, aSession, aVoter } from "#test/support/a-session.ts";

const url = "https://suyton.example";
const voter = aVoter(1);
const candidate = aCandidate(1, { name: "HTX Mẫu" });
const session = aSession({}, { candidates: [candidate] });
const unwrap = ({ text }: { text: string }) => text.replaceAll(/\s+/gu, " ");

it.each([
  ["the invitation", buildBallotInvitationMail(session, voter, url)],
  ["the reminder", buildBallotReminderMail(session, voter, 1, { ballot: url }, { as: "own" })],
  ["a successor's reminder", buildBallotReminderMail(session, voter, 1, { session: url }, { as: "own" })],
])("%s says right above its button that a reply is no vote", (_name, mail) => {
  expect(unwrap(mail)).toMatch(/rả lời thư này không được tính là bỏ phiếu\. [^.:]+: https:\S+ Phiên:/u);
});

const counted = {
  ...candidate,
  agree: 9,
  disagree: 2,
  returned: 0,
  abstain: 0,
  basis: 11,
  needed: 8,
  why: "passed",
  reasons: [],
  outcome: "chosen",
};
const announced = { ...session, results: [{ round: 1, quorate: true, present: 11, candidates: [counted] }] };

it.each([
  ["a voter", buildVoterResultMail(announced, voter, url, { isSeated: true, hasLiveLink: true })],
  ["the opener", buildOpenerResultMail(announced, voter, url)],
])("tells %s how many were chosen, and who, before any button", (_name, mail) => {
  expect(unwrap(mail)).toMatch(/^Kính gửi [^,]+, Được chọn: 1 trên 1 đối tượng\.[^:]+ Được chọn: - HTX Mẫu .+ https:/u);
});
