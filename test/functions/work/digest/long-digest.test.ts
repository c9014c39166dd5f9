import { expect, it } from "vitest";
import { renderMailBody } from "#functions/platform/mails/mail-body.ts";
import { buildBallotInvitationMail } from "#functions/votes/ballot/ballot-invitation.mails.ts";
import { buildVoterResultMail } from "#functions/votes/results/results.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { aCandidate, aSession, aVoter } from "#test/support/a-session.ts";
import { aTask, countHtmlWords, countWords, digestOf, listRowNames, numbers, publicUrl, to } from "./sample-digests.ts";

const longName = (number: number) => `Hợp tác xã dịch vụ nông nghiệp tổng hợp số ${number}`;

const notices = (kind: Mail["kind"], length: number, words = 80) =>
  Array.from({ length }, (_, index) => ({
    id: `${kind}-${index}`,
    kind,
    to: { ...to, personId: to.id },
    subject: `Kết quả: ${longName(index)}`,
    about: [],
    ...renderMailBody([
      { kind: "paragraph", text: "Kính gửi," },
      { kind: "paragraph", text: `Toàn văn ${kind}. ${"chữ ".repeat(words)}` },
      { kind: "button", label: "Xem", url: `${publicUrl}/nominations/${index}` },
    ]),
  }));

const kinds = [
  "decided",
  "amended",
  "rejected",
  "not-chosen",
  "lapsed",
  "escalated",
  "proposed",
  "draft-reminder",
] as const;

it("names ten notices of a kind and counts the rest, so that they hide no other kind", () => {
  const mail = digestOf([...notices("decided", 419, 10), ...notices("amended", 1)]);
  expect(listRowNames(mail)).toHaveLength(11);
  expect(mail.text).toMatch(/420 tin mới.*Toàn văn amended.*và 409 tin khác/su);
});

it("keeps the HTML within 600 words with many notices of many kinds, but drops no kind for that", () => {
  const digestWith = (words: number) => digestOf(kinds.flatMap((kind) => notices(kind, 100, words)));
  expect(countHtmlWords(digestWith(40))).toBeLessThanOrEqual(600);
  expect(listRowNames(digestWith(80))).toHaveLength(kinds.length);
});

it("keeps the plain text of 800 notices and 200 dossiers under Gmail's 102 KB, and within 1% of half as many", () => {
  const measure = (noticesPerKind: number, dossierCount: number) => {
    const reviews = numbers(dossierCount).map((number) => aTask("review", number, { name: longName(number) }));
    const digest = digestOf(
      kinds.flatMap((kind) => notices(kind, noticesPerKind)),
      reviews,
    );
    return Buffer.from(digest.text).toString("base64").length;
  };
  const bytes = measure(100, 200);
  expect(bytes).toBeLessThan(102_000);
  expect(bytes).toBeLessThan(measure(50, 100) * 1.01);
});

it.each([
  [true, /Cờ thi đua: 0\/40 được chọn/gu],
  [false, /Chỉ có 3 trên 11 thành viên/gu],
])("tells the outcome of each of four long sessions, if quorate is %s", (quorate, outcome) => {
  const candidates = Array.from({ length: 40 }, (_, index) => aCandidate(index + 1, { name: longName(index) }));
  const counted = candidates.map((one) => ({
    ...one,
    agree: 0,
    disagree: 3,
    returned: 0,
    abstain: 0,
    reasons: [],
    outcome: quorate ? "rejected" : "undecided",
  }));
  const results = [{ round: 1, quorate, present: 3, mayVote: 11, quorum: 8, candidates: counted }];
  const session = { ...aSession({}, { candidates }), results };
  const mail = buildVoterResultMail(session, { ...to, personId: to.id }, publicUrl, {
    isSeated: true,
    hasLiveLink: true,
  });
  const digest = digestOf(Array.from({ length: 4 }, () => mail));
  expect(digest.text.match(outcome)).toHaveLength(4);
  expect(countHtmlWords(digest)).toBeLessThanOrEqual(600);
});

it("invites to a vote on 419 nominees within 600 words", () => {
  const candidates = numbers(419).map((number) => aCandidate(number, { name: longName(number) }));
  const session = aSession({}, { candidates, note: "ghi chú ".repeat(250) });
  const mail = buildBallotInvitationMail(session, aVoter(1, numbers(200)), publicUrl);
  expect(mail.text).toContain("Cờ thi đua: 419");
  expect(countWords(mail)).toBeLessThanOrEqual(600);
});
