import { expect, it } from "vitest";
import { anId } from "#test/support/a-session.ts";
import {
  aTask,
  countHtmlWords,
  digestOf,
  dueOn,
  listRowNames,
  numbers,
  old,
  publicUrl,
  unwrap,
} from "./sample-digests.ts";

const named = (...listed: number[]) => listed.map((number) => `HTX Số ${number}`);

it("lists late work first, then the rest by deadline, and marks a new dossier among older ones", () => {
  const mail = digestOf(
    [],
    [
      aTask("review", 4),
      aTask("review", 3, { ...old, ...dueOn("18") }),
      aTask("objection", 2, { ...old, ...dueOn("11") }),
      aTask("overdue", 1, { ...old, ...dueOn("07") }),
    ],
  );
  expect(listRowNames(mail)).toEqual(named(1, 2, 3, 4));
  expect(mail.html).toMatch(/4 việc cần làm.*QUÁ HẠN.*07\/10<.*TIẾP THEO.*hôm&nbsp;nay/u);
  expect(mail.text.match(/Số \d(?=\s+Mới)/gu)).toEqual(["Số 4"]);
});

it("links each review in the HTML, but prints only the button's link, which opens at the subject's dossier", () => {
  const { subject, text, html } = digestOf([], [aTask("review", 1, old), aTask("review", 2)]);
  expect(subject).toMatch(/^Cần ý kiến.*HTX Số 2/u);
  expect(text.match(/https:\S+/gu)).toEqual([`${publicUrl}/review/{link}?dossier=${anId("n", 2)}`]);
  expect(html).toContain(`href="${publicUrl}/review/{link}/${anId("n", 1)}/1-aaaa`);
  expect(html).not.toMatch(/>[^<]*https:/u);
});

it.each([
  ["the reviews", [aTask("revision", 1), aTask("review", 2, old)], "/review/{link}"],
  ["the only task", [aTask("revision", 1)], `/nominations/${anId("n", 1)}`],
  ["the home page", [aTask("revision", 1), aTask("objection", 2)], "/"],
])("opens %s with its one button", (_name, tasks, path) => {
  const { subject, text, footnote } = digestOf([], tasks);
  expect(subject).toMatch(/^Cần bổ sung hồ sơ.*HTX Số 1/u);
  expect(text.match(/(?<=:\n)https:\S+/gu)).toEqual([publicUrl + path]);
  expect(footnote !== undefined).toBe(path.startsWith("/review"));
});

it.each([
  ["a ballot", false, aTask("ballot", 2, { digest: "never", ...dueOn("11") })],
  ["optional work", false, aTask("clusterSession", 2, { ...old, isOptional: true })],
  ["work without a deadline", false, aTask("submission", 2, { ...old, deadline: undefined })],
  ["distant work with its own emails", false, aTask("sign", 2, { digest: "never" })],
  ["nearly due work with its own emails", true, aTask("sign", 2, { digest: "never", ...dueOn("12") })],
])("lists %s beside the news: %s", (_name, isListed, task) => {
  expect(digestOf([], [aTask("review", 1), task]).text.includes("Số 2")).toBe(isListed);
  expect(digestOf([], [task])).toBeUndefined();
});

it("keeps the most urgent dossier and the new ones, fills up to five, and counts the rest", () => {
  const mail = digestOf([], [...numbers(20).map((number) => aTask("review", number, old)), aTask("review", 21)]);
  expect(listRowNames(mail)).toEqual(named(1, 2, 3, 4, 21));
  expect(mail.html).toContain("và 16 hồ sơ khác");
});

it("shows an objection behind 200 dossiers, and gives ten of each list with their details in the text", () => {
  const name = (number: number) =>
    `Hợp tác xã sản xuất, thương mại và dịch vụ nông nghiệp tổng hợp Thành Công số ${number}`;
  const reviews = numbers(200).map((number) =>
    aTask("review", number, { name: name(number), ...dueOn(number > 100 ? "18" : "07") }),
  );
  const mail = digestOf([], [...reviews, aTask("objection", 201, old)]);

  expect(listRowNames(mail).length).toBeLessThanOrEqual(15);
  expect(listRowNames(mail)).toContain("HTX Số 201");
  expect(unwrap(mail).match(/Thành Công/gu)).toHaveLength(20);
  expect(mail.text.match(/Thẩm định/gu)).toHaveLength(20);
  expect(countHtmlWords(mail)).toBeLessThanOrEqual(600);
});

it("gives a people list one row, which opens the list", () => {
  const listId = anId("l", 1);
  const people = numbers(4)
    .map((number) => aTask("review", number))
    .map((task) => ({ ...task, nomination: { ...task.nomination, listId, dossierVersion: 1 } }));
  const mail = digestOf([], people);
  expect(listRowNames(mail)).toEqual(["HTX Số 1 và 3 người khác"]);
  expect(mail.html).toContain(`/review/{link}/${listId}"`);
});

it("keeps the number of the person to call", () => {
  const task = { ...aTask("silentReviewer", 1), contacts: [{ name: "Y Lan", phone: "0260 000 000" }] };
  expect(digestOf([], [task]).html).toContain("Y Lan: 0260 000 000");
});
