// @module-tag premerge

import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { Unavailable } from "#functions/platform/pure/errors.ts";
import { enterDayOff } from "#functions/registry/days-off/enter-day-off.handler.ts";
import { createCalendarRefresher } from "#functions/serving/refresh-calendar.ts";
import { extendSessionRoute } from "#functions/votes/session/manage/extend-session.handler.ts";
import { nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { addSeconds, endOfDay, toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays, isWorkingDay, setEnteredDaysOff } from "#schemas/values/working-days.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aNominationInStage, stageRecordFor } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

type Fields = Readonly<Record<string, string>>;

const notice = "Thông báo 12/TB-BNV";
const tuesday = "2022-10-18";
let deps: Awaited<ReturnType<typeof voteFixture>>;
let restore: () => void;
let undo: () => void;
beforeAll(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.open(1);
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "parked" });
  const session = await deps.loadSession(1);
  await deps.sessions.save({ ...session, closesAt: "2022-10-14T10:00:00.000Z" });
  restore = deps.keep();
});
beforeEach(() => {
  restore();
  undo = setEnteredDaysOff([]);
});
afterEach(() => {
  undo();
});
afterAll(() => deps.close());

const requestOf = (who: string, fields?: Fields) =>
  aSignedInRequest(signedInAs(who), { method: fields ? "POST" : "GET", form: new URLSearchParams(fields) });
const open = async (fields?: Fields) => parsePage(await enterDayOff(deps, requestOf("admin", fields)));

describe("an entered day off", () => {
  it("is stored once, and new deadlines skip it", async () => {
    expect([(await open({ date: tuesday, notice })).status, (await open({ date: tuesday, notice })).status]).toEqual([
      303, 303,
    ]);
    expect((await deps.calendar.load()).days).toMatchObject([{ date: tuesday, notice, enteredBy: "admin" }]);
    setEnteredDaysOff([]);
    await createCalendarRefresher(deps)();
    expect(toLocalDate(dueAfterWorkingDays("2022-10-17T02:00:00.000Z", 1))).toBe("2022-10-19");
  });

  it("is confirmed on the page that follows, unlike a day that nobody entered", async () => {
    const { location = "" } = await open({ date: tuesday, notice });
    const follow = async (path: string) => {
      const query = new URLSearchParams(path.split("?")[1]);
      return parsePage(await enterDayOff(deps, { ...requestOf("admin"), query })).text;
    };
    expect(await follow(location)).toMatch(/Đã ghi ngày nghỉ: \D*18/u);
    expect(await follow(location.replace(tuesday, "2022-10-19"))).not.toContain("Đã ghi ngày nghỉ");
  });

  it("is listed with the votes that close on it", async () => {
    await open({ date: "2022-10-14", notice });
    const { html, text } = await open();
    expect(text).toContain(notice);
    expect(html).toContain(`href="/sessions/${anId("s", 1)}"`);
  });

  it("is logged once", async () => {
    await open({ date: tuesday, notice });
    await open({ date: tuesday, notice });
    const logged = (await deps.seatChanges.listEvents()).filter(({ kind }) => kind === "day-off-entered");
    expect(logged).toMatchObject([{ actor: { personId: "admin" }, facts: { name: `18/10/2022, ${notice}` } }]);
  });

  it("moves a deadline to the first day back, once, and leaves the others", async () => {
    const saveDueOn = async (number: number, day: string) => {
      const after = aNominationInStage(deps.clock.now(), ["province-review"], {
        id: anId("n", number),
        due: endOfDay(day),
        holder: { role: "reviewer", organisationId: "lm-kon-tum" },
      });
      await deps.nominations.save({ after, events: [], stage: stageRecordFor(after, "review") });
    };
    await saveDueOn(3, tuesday);
    await saveDueOn(4, "2022-10-17");
    for (const date of [tuesday, "2022-10-19", "2022-10-20", "2022-10-21"]) await open({ date, notice });
    await createCalendarRefresher(deps)();
    await sweepDeadlines(deps);
    await sweepDeadlines(deps);
    const [moved, kept] = await deps.nominations.findMany([anId("n", 3), anId("n", 4)]);
    const monday = endOfDay("2022-10-24");
    expect(moved).toMatchObject({ due: monday, wait: { extensions: [{ reason: "day-off" }] } });
    expect((await deps.nominations.findStage(moved!.id, moved!.visit))?.due).toBe(monday);
    expect(nominationDeadline(moved!, "2022-10-24T01:00:00.000Z")?.isOverdue).toBe(false);
    expect(kept?.due).toBe(endOfDay("2022-10-17"));
  });

  it("counts the dossiers that are due on it until the next sweep", async () => {
    const due = `${tuesday}T16:59:59.999Z`;
    const { id } = await deps.nominate(3, "dak-lak", { due });
    await open({ date: tuesday, notice });
    expect((await open()).text).toMatch(/12\/TB-BNV\D*1 hồ sơ/u);
    expect((await deps.nominations.find(id))?.due).toBe(due);
  });

  it.each([
    ["2022-10-03", "không được trước"],
    ["2032-10-18", "không được sau"],
  ])("names the limit that %s passes", async (date, words) => {
    expect((await open({ date, notice })).text).toContain(`“Ngày nghỉ” ${words}`);
  });

  it.each([
    ["a past day", { date: "2022-10-03", notice }],
    ["a mistyped year", { date: "2032-10-18", notice }],
    ["a Sunday", { date: "2022-10-16", notice }],
    ["a holiday", { date: "2023-01-23", notice }],
    ["a day without a notice", { date: tuesday, notice: " " }],
  ])("cannot be %s", async (_name, fields) => {
    expect((await open(fields)).status).toBe(422);
    expect((await deps.calendar.load()).days).toEqual([]);
  });
});

describe("a function's calendar", () => {
  const passSeconds = (seconds: number) => {
    deps.setNow(addSeconds(deps.clock.now(), seconds));
  };

  it("is read again after a minute", async () => {
    const refresh = createCalendarRefresher(deps);
    await refresh();
    await open({ date: tuesday, notice });
    await refresh();
    expect(isWorkingDay(tuesday)).toBe(true);
    passSeconds(60);
    await refresh();
    expect(isWorkingDay(tuesday)).toBe(false);
  });

  it("stays after a failed read, unless it was never read", async () => {
    await open({ date: tuesday, notice });
    const calendar = { ...deps.calendar };
    const refresh = createCalendarRefresher({ ...deps, calendar });
    await refresh();
    calendar.load = () => Promise.reject(new Unavailable("The table does not answer"));
    passSeconds(60);
    await refresh();
    expect(isWorkingDay(tuesday)).toBe(false);
    await expect(createCalendarRefresher({ ...deps, calendar })()).rejects.toThrow(Unavailable);
  });
});

describe("extending a vote to a day off", () => {
  const extend = async (fields: Fields) => {
    const request = requestOf("desk", { date: tuesday, time: "17:00", ...fields });
    return parsePage(await extendSessionRoute(deps, { ...request, params: { id: anId("s", 1) } }));
  };
  const closingDay = async () => toLocalDate((await deps.loadSession(1)).closesAt);
  beforeEach(() => {
    setEnteredDaysOff([tuesday]);
  });

  it("warns once, and names the next working day", async () => {
    const warned = await extend({ warnedOf: "" });
    expect(warned.text).toMatch(/Ngày làm việc tiếp theo là [^.]*19/u);
    expect(await closingDay()).toBe("2022-10-14");
    await extend({ warnedOf: warned.hidden("warnedOf") });
    expect(await closingDay()).toBe(tuesday);
  });
});
