import { expect, it } from "vitest";
import { factsAnsweredMail } from "#functions/nominations/achievement-report/assisted-writing/confirm.mails.ts";
import { questionAnsweredMail } from "#functions/nominations/questions/questions.mails.ts";
import { nominationEndedMail } from "#functions/nominations/stages/stages.mails.ts";
import { buildMeetingResultMail } from "#functions/votes/bloc-meeting/bloc-meeting.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { countWords, publicUrl, to } from "./sample-digests.ts";

const nomination = aNominationInStage("2022-10-11T01:00:00.000Z", ["appraisal"], {});
const facts = { nomination, season: { name: "Năm 2022" }, to, publicUrl };

const answerMail = (question: string, answer: string) =>
  questionAnsweredMail(facts, {
    whom: "unit",
    number: 1,
    question,
    answer,
    from: "A Đốc",
    mayOpenPage: true,
  });

it.each<[string, (text: string) => Mail]>([
  ["an answer", (text) => answerMail(text.slice(0, 1_000), text)],
  ["a rejection", (text) => nominationEndedMail(facts, "rejected", text)],
  ["disputed facts", (text) => factsAnsweredMail(facts, { by: "A Đốc", wrong: [text, text] })],
])("quotes %s whole if it is short, and otherwise says where it continues", (_, build) => {
  const long = build("chữ ".repeat(500));
  expect(countWords(long)).toBeLessThanOrEqual(600);
  expect(long.html).toContain("xem tiếp qua đường dẫn");
  expect(build(`${"chữ ".repeat(60)}hết.`).html).toContain("chữ hết.");
});

it("gives the totals of a meeting of 200, and names its winners first", () => {
  const entries = Array.from({ length: 200 }, (_, index) => ({
    name: `Hợp tác xã dịch vụ nông nghiệp tổng hợp số ${index}`,
    award: "FLAG_VCA",
    rank: index < 197 ? undefined : 200 - index,
  }));
  const meeting = { id: anId("m", 1), date: "2022-10-10", present: 190, members: 200, entries };
  const mail = buildMeetingResultMail({ meeting, bloc: { name: "Khối 1" }, publicUrl }, to);
  expect(countWords(mail)).toBeLessThanOrEqual(600);
  expect(mail.text).toMatch(/3\/200 hồ sơ được đề nghị.*số 199.*số 197.*và 190 trường hợp khác/su);
});
