import { expect, it } from "vitest";
import { groupTasks, type Task } from "#functions/who-may-act/asked/task.rules.ts";
import { manualReminderMail } from "#functions/work/digest/daily-digest.mails.ts";
import { selectDailyDigest } from "#functions/work/digest/daily-digest.rules.ts";
import { aTask, digestOf, dueOn, old } from "./sample-digests.ts";

const morning = (day: number) => `2022-10-${day}T00:00:00.000Z`;

const aVoteToOpen = (sinceDay: number, dueDay: number): Task => ({
  kind: "councilSession",
  subject: { id: `n-${sinceDay}`, name: `HTX Số ${sinceDay}` },
  group: { key: "nam-2022", name: "Năm 2022" },
  responsible: [],
  isPassedOn: false,
  since: morning(sinceDay),
  deadline: { due: `2022-10-${dueDay}T16:59:59.999Z`, reminders: [morning(dueDay - 1)] },
});

const selectOn = (day: number, tasks: readonly Task[]) =>
  selectDailyDigest(groupTasks(tasks, morning(day)), { at: morning(day - 1) }, morning(day));

const [oldest, dueFirst] = [aVoteToOpen(10, 28), aVoteToOpen(12, 20)];

it("reminds of a group on the days of its task that is due first, with that deadline", () => {
  expect(selectOn(19, [oldest, dueFirst])?.rows).toMatchObject([{ deadline: dueFirst.deadline }]);
  expect(selectOn(27, [oldest, dueFirst])).toBeUndefined();
});

it("asks again for a group only if a newcomer brings its deadline forward", () => {
  expect(selectOn(12, [oldest, dueFirst])).toBeDefined();
  expect(selectOn(12, [aVoteToOpen(12, 28), oldest])).toBeUndefined();
});

it("gives the earliest deadline in the subject of the desk's reminder", () => {
  const to = { id: "hoa", name: "Lê Thị Hoa", email: "hoa@mau.example" };
  const facts = { id: "reminder-hoa", to, publicUrl: "https://suyton.example", now: morning(21), units: [] };
  expect(manualReminderMail(facts, [oldest, dueFirst]).subject).toContain("có hồ sơ quá hạn 20/10/2022");
});

it("stops reminding a leader of a vote that has passed on with a later deadline", () => {
  expect(selectOn(19, [{ ...oldest, digest: "never" }, dueFirst])).toBeUndefined();
});

it.each([
  ["other work", "12", "20", /^(?!Cần ý kiến).*12\/10/u],
  ["a dossier", "20", "12", /^Cần ý kiến.*12\/10/u],
])("names %s in the subject if that news is due first", (_, objectionDay, reviewDay, subject) => {
  const tasks = [aTask("review", 1, dueOn(reviewDay)), aTask("objection", 2, dueOn(objectionDay))];
  expect(digestOf([], tasks).subject).toMatch(subject);
});

it("leaves late work without news out of the subject", () => {
  const tasks = [aTask("review", 1), aTask("objection", 2, { ...old, ...dueOn("07") })];
  expect(digestOf([], tasks).subject).toMatch(/^Cần ý kiến.*HTX Số 1/u);
});
