import { expect, it } from "vitest";
import { anId } from "#test/support/a-session.ts";
import { aTask, countHtmlWords, digestOf, dueOn, numbers, old, unwrap } from "./sample-digests.ts";
import { buildSampleNotices } from "./sample-notices.ts";

it("names a reviewer's older reviews beside a new one", () => {
  const { text } = digestOf([], [aTask("review", 1, old), aTask("review", 2, old), aTask("review", 3)]);
  expect(text.match(/HTX Số \d/gu)?.toSorted()).toEqual(["HTX Số 1", "HTX Số 2", "HTX Số 3"]);
});

it("names a new dossier behind ten that are nearly due", () => {
  const nearlyDue = numbers(10).map((number) => aTask("review", number, dueOn("12")));
  expect(digestOf([], [...nearlyDue, aTask("review", 11)]).text.match(/HTX Số/gu)).toHaveLength(11);
});

it("names the first ten of a people list, which the HTML only counts", () => {
  const people = numbers(12)
    .map((number) => aTask("review", number))
    .map((task) => ({ ...task, nomination: { ...task.nomination, listId: anId("l", 1), dossierVersion: 1 } }));
  const mail = digestOf([], people);
  expect([...new Set(unwrap(mail).match(/(?<=HTX Số )\d+/gu))].map(Number)).toEqual(numbers(10));
  expect(mail.html).not.toContain("HTX Số 2");
});

it("gives a dossier's long name whole", () => {
  const name = `${"Hợp tác xã ".repeat(12)}Pô Kô`;
  expect(unwrap(digestOf([], [aTask("review", 1, { name })]))).toContain(name);
});

it("names ten new dossiers however many nominees other work concerns", () => {
  const name = "Hợp tác xã sản xuất, thương mại và dịch vụ nông nghiệp Thành Công";
  const otherWork = (["overdue", "objection", "councilSession", "silentReviewer"] as const).flatMap((kind) =>
    numbers(10, 100).map((number) => aTask(kind, number, { ...old, name: `${name} ${number}` })),
  );
  const mail = digestOf([], [...otherWork, ...numbers(10).map((number) => aTask("review", number))]);
  expect(mail.text.match(/HTX Số/gu)).toHaveLength(10);
  expect(countHtmlWords(mail)).toBeLessThanOrEqual(600);
});

it.each(["result opener", "result voter", "result deputy"])("names each winner once in the notice “%s”", (kind) => {
  const notices = buildSampleNotices();
  const text = unwrap(digestOf([notices[kind], notices.withdrawn]));
  expect(text.match(/Trần Văn Bình|Võ Thị Lan/gu)).toEqual(["Trần Văn Bình", "Võ Thị Lan"]);
});
