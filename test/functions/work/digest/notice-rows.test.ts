import { expect, it } from "vitest";
import { anId } from "#test/support/a-session.ts";
import { aTask, digestOf, listRowNames, numbers, old, publicUrl, unwrap } from "./sample-digests.ts";
import { buildSampleNotices, sampleReason } from "./sample-notices.ts";

const notices = buildSampleNotices();
const other = buildSampleNotices(2).withdrawn;
const kinds = Object.keys(notices);

it.each(kinds.filter((kind) => kind !== "result deputy"))("gives the notice “%s” a short row with its link", (kind) => {
  const { rowName, summary = "", text } = notices[kind]!;
  expect(summary).not.toBe("");
  expect(summary.split(" Lý do:")[0].split(/\s+/u).length).toBeLessThanOrEqual(30);
  expect(`${rowName} ${summary}`).not.toContain("undefined");

  const mail = digestOf([notices[kind], other]);
  expect(listRowNames(mail)).toContain(rowName);
  expect(mail.text.split("\n")).toContain(/^https:\S+$/mu.exec(text)[0]);
});

it.each(kinds.filter((kind) => unwrap(notices[kind]).includes(sampleReason)))(
  "keeps the reason of “%s”, also if an earlier release held it at another address",
  (kind) => {
    expect(digestOf([notices[kind], other]).html).toContain(sampleReason);

    const { rowName: _rowName, summary: _summary, ...stored } = notices[kind];
    const mail = digestOf([{ ...stored, text: stored.text.replaceAll(publicUrl, "http://cu.example:8080") }, other]);
    expect(listRowNames(mail)).toContain(stored.subject);
    expect(mail.html).toContain(sampleReason);
    expect(mail.html).toContain(`href="${/^https:\S+$/mu.exec(stored.text)[0]}"`);
  },
);

it("says which award's decision needs a signer, because several may be late together", () => {
  expect(unwrap(digestOf([notices["appoint signer"], other]))).toContain("Cần cử người ký thay Cờ thi đua");
});

it.each([
  ["alone", []],
  ["as a row", [other]],
])("does not reveal a tie to a nominee's unit before the result is announced, %s", (_, others) => {
  const { subject, text, html } = digestOf([notices["tie passed on"], ...others]);
  for (const body of [text, html]) {
    const words = `${subject} ${unwrap({ text: body })}`;
    expect(words).toContain("cần thêm một quyết định");
    expect(words).not.toMatch(/ngang nhau|bằng nhau|bằng phiếu/u);
  }
});

it("shows a missed deadline behind ten delays that need nothing of the reader", () => {
  const delays = numbers(10, 2).map((number) => buildSampleNotices(number)["silent reviewer"]);
  expect(digestOf([...delays, notices["draft missed"]]).html).toContain("Đã lỡ hạn nộp");
});

it("sends a lone notice whole, and no longer held", () => {
  const mail = digestOf([notices.moved]);
  expect(mail).toMatchObject({ kind: "daily", subject: notices.moved.subject, html: notices.moved.html });
  expect(mail).not.toHaveProperty("mayWait");
});

it.each([
  ["as its task", [aTask("draft", 1, { digest: "never" })], "Làm tiếp và nộp"],
  ["in its own words, if it has no task", [], "Cần nộp hồ sơ"],
])("lists a held request once among the tasks, %s", (_name, tasks, words) => {
  const mail = digestOf([notices["draft incomplete"], notices["draft complete"]], [aTask("review", 3), ...tasks]);
  expect(listRowNames(mail)).toEqual(["HTX Số 3", "HTX Số 1"]);
  expect(mail.text).toContain("2 việc cần làm\n");
  expect(mail.text).toContain(words);
});

it("lists a request to act for somebody who is late before the work that can wait", () => {
  const mail = digestOf([notices["take over"]], [aTask("review", 3)]);
  expect(mail.html).toMatch(/QUÁ HẠN.*HTX Số 1.*TIẾP THEO.*HTX Số 3/u);
});

it.each(kinds)("counts “%s” as the same work or news if an earlier release held it", (kind) => {
  const { rowName: _rowName, summary: _summary, taskSubjectId, ...stored } = notices[kind];
  const asked = aTask("draft", 1, { digest: "never", subject: { id: taskSubjectId ?? "other", name: "HTX Số 1" } });
  const { text } = digestOf([stored], [aTask("review", 3), asked]);
  expect(text).toContain(taskSubjectId ? "2 việc cần làm\n" : "1 hồ sơ chờ ý kiến, 1 tin mới");
  expect(text.includes("Làm tiếp và nộp")).toBe(taskSubjectId !== undefined);
});

it("tells a held request as a notice, and issues no link, if no work has news", () => {
  const mail = digestOf([notices["draft complete"], other], [aTask("review", 3, old)]);
  expect(listRowNames(mail)).toEqual(["HTX Số 1", "HTX Số 2"]);
  expect(mail.link).toBeUndefined();
});

it.each(["moved", "voided", "amended revoke", "province revoke"])(
  "keeps ten notices “%s” beyond the length limit",
  (kind) => {
    const reason = `${"chữ ".repeat(55)}cuối`;
    const held = numbers(11).map((number) => buildSampleNotices(number, undefined, reason)[kind]);
    const { text, html } = digestOf(
      held,
      numbers(30, 100).map((number) => aTask("review", number)),
    );
    for (const body of [text, html]) expect(body.match(/cuối/gu)).toHaveLength(10);
    expect(html).toContain("và 1 tin khác");
  },
);

it("never cuts the reason of a moved appraisal", () => {
  const { moved } = buildSampleNotices(1, undefined, `${"chữ ".repeat(100)}cuối`);
  for (const held of [[moved], [moved, other]]) expect(digestOf(held).html).toContain("chữ cuối.");
});

it("quotes a deputy's results whole, and links only the receipts", () => {
  const { html } = digestOf(numbers(11).map(() => notices["result deputy"]));
  expect(html.match(/Võ Thị Lan\. Đạt: 5\/5/gu)).toHaveLength(10);
  expect(new Set(html.match(/(?<=href=")[^?"]+/gu))).toEqual(new Set([`${publicUrl}/receipts`]));
});

it("quotes the results that an earlier release held for a deputy", () => {
  const text = `Kính gửi,\n\nĐã kiểm phiếu.\n\n- An: Được\n  chọn.\n- Bình: Chờ phiên sau.\n\nKiểm tra:\n${publicUrl}/receipts?session=${anId("s", 1)}`;
  const stored = { ...notices["result deputy"], rowName: undefined, summary: "1/2 được chọn.", text };
  expect(digestOf([stored, stored]).html).toContain("- An: Được chọn.<br>- Bình: Chờ phiên sau.");
});
