import { expect, it } from "vitest";
import { buildNoticeMail, holdForDigest } from "#functions/platform/mails/notice.mails.ts";
import { Mail } from "#schemas/messaging/mail.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const notice = {
  id: "moved-n-1",
  subject: "Đã chuyển: HTX Pô Kô",
  rowName: "HTX Pô Kô",
  summary: "Hồ sơ nay ở nơi khác.",
  button: { label: "Xem", url: "https://suyton.example/" },
};
const { person } = signedInAs("lan");

it("holds a notice for the digest, under an id of its event and its reader", () => {
  const mail = Mail.parse(buildNoticeMail(person, notice));
  expect(mail).toMatchObject({ id: "moved-n-1-lan", kind: "notice", mayWait: true, summary: notice.summary });
});

it("refuses to hold an email with a personal link", () => {
  const mail = { ...buildNoticeMail(person, notice), link: { purpose: "sign" } };
  expect(() => holdForDigest(mail, notice)).toThrow("Email moved-n-1-lan has a personal link");
});

it("does not hold an urgent notice", () => {
  expect(buildNoticeMail(person, { ...notice, isUrgent: true })).not.toHaveProperty("mayWait");
});
