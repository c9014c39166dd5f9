import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import type { Run } from "../../../../functions/ports/workflows.ts";
import { healSessions } from "../../../../functions/desk/sweep/heal.ts";
import { Forbidden, NotFound } from "../../../../functions/platform/pure/errors.ts";
import { cancelSessionRoute } from "../../../../functions/votes/run/cancel-session.ts";
import { closeSession } from "../../../../functions/votes/run/close-session.ts";
import { extendSessionRoute } from "../../../../functions/votes/run/extend-session.ts";
import { remindVotersRoute } from "../../../../functions/votes/run/remind-voters.ts";
import { linkVisit } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { sessionMachine } from "../session-machine.ts";
import { agreeTo, voteWorld } from "../vote-fixture.ts";

const id = (number: number) => anId("n", number);
const session = anId("s", 1);
let world: Awaited<ReturnType<typeof voteWorld>>;

const visitOf = async (personId: string, fields?: Record<string, string>) => {
  const person = (await world.registry.person(personId))!;
  const viewer = { person, seats: await world.registry.seatsOf(personId, "2022-10-10") };
  const path = `/sessions/${session}/act`;
  return {
    method: fields ? ("POST" as const) : ("GET" as const),
    params: { id: session },
    form: new URLSearchParams(fields ?? {}),
    viewer,
    frame: { language: "vi" as const, path, viewer, nonce: "nonce", mock: true },
  };
};

const extend = async (fields?: Record<string, string>, by = "an-lam-dong") =>
  extendSessionRoute(world)(await visitOf(by, fields));
const remind = async (fields?: Record<string, string>) =>
  remindVotersRoute(world)(await visitOf("desk", fields));
const close = async (fields?: Record<string, string>) =>
  closeSession(world)(await visitOf("an-lam-dong", fields));
const cancel = async (fields?: Record<string, string>, by = "desk") =>
  cancelSessionRoute(world)(await visitOf(by, fields));
const readersOf = (mails: typeof world.mails) => mails.map(({ to }) => to.personId).sort();
const mailsOf = (kind: string) => world.mails.filter((mail) => mail.kind === kind);
const oldClosing = "2022-10-16T10:00:00.000Z";

describe("while a session is open", () => {
  let run: Awaited<ReturnType<typeof sessionMachine>>;
  beforeAll(async () => {
    world = await voteWorld();
    await world.nominate(1, "kon-tum");
    await world.nominate(2, "gia-lai");
    await world.open(1);
    run = await sessionMachine(world, 1);
    await world.cast("an-kon-tum", agreeTo(2));
  });
  afterAll(async () => {
    await run.close();
    await world.close();
  });

  it("only its leader and the desk may steer it", async () => {
    expect((await extend()).status).toBe(200);
    expect((await extend(undefined, "desk")).status).toBe(200);
    await expect(extend(undefined, "an-kon-tum")).rejects.toThrow(Forbidden);
    await expect(extend(undefined, "council-2")).rejects.toThrow(NotFound);
  });

  it("those who have not voted are reminded by a new link, once however often it is sent", async () => {
    const page = String((await remind()).body);
    expect(page).not.toMatch(/\d (trên|trong) \d/u);
    for (const name of ["An kon-tum", "An gia-lai"]) expect(page).not.toContain(name);
    const before = world.ballotToken("an-gia-lai");
    expect((await remind({ number: "1" })).status).toBe(303);
    expect((await remind({ number: "1" })).status).toBe(303);
    expect(readersOf(mailsOf("ballot-reminder"))).toEqual([
      "an-dak-lak",
      "an-dak-nong",
      "an-gia-lai",
      "an-lam-dong",
    ]);
    expect((await world.session(1)).reminders).toHaveLength(1);
    expect((await world.vote(linkVisit(before))).status).toBe(410);
    expect((await world.cast("an-gia-lai", agreeTo(1))).status).toBe(303);
    expect((await remind({ number: "7" })).status).toBe(409);
  });

  it.each([
    ["it cannot be read", { date: "mai", time: "17:00" }, "Cần ngày và giờ đóng mới"],
    ["it is earlier", { date: "2022-10-15", time: "17:00" }, "phải sau giờ đóng hiện nay"],
    ["it is in another age", { date: "2023-10-15", time: "17:00" }, "nhiều nhất 60 ngày"],
  ])("a new closing comes back with what was typed when %s", async (_when, typed, reason) => {
    const { status, body } = await extend({ from: oldClosing, ...typed });
    expect(status).toBe(422);
    expect(body).toContain(reason);
    expect(body).toContain(`value="${typed.date}"`);
  });

  const later = { from: oldClosing, date: "2022-10-18", time: "17:00" };

  it("it is extended once, and everyone is told: who voted, and who may still", async () => {
    expect((await extend(later)).status).toBe(303);
    await run.resume();
    expect((await extend(later)).status).toBe(303);
    await run.resume();
    const { closesAt, extensions } = await world.session(1);
    expect(closesAt).toBe("2022-10-18T10:00:00.000Z");
    expect(extensions).toMatchObject([{ by: "an-lam-dong", from: oldClosing, to: closesAt }]);
    const told = mailsOf("ballot-extended");
    expect(told).toHaveLength(5);
    const withLink = told.filter(({ text }) => text.includes("/ballot/"));
    expect(readersOf(withLink)).toEqual(["an-dak-lak", "an-dak-nong", "an-lam-dong"]);
    const stale = await extend({ ...later, date: "2022-10-19" });
    expect([stale.status, String(stale.body).includes("Phiên vừa có thay đổi")]).toEqual([
      409,
      true,
    ]);
  });

  it("the workflow goes on past the old closing and takes ballots until the new one", async () => {
    await run.advanceTo("2022-10-17T01:00:00.000Z");
    expect(run.state()).toBe("Invite voters");
    expect((await world.cast("an-dak-lak", agreeTo(1, 2))).status).toBe(303);
    expect((await world.cast("an-dak-nong", agreeTo(1, 2))).status).toBe(303);
    expect((await close()).status).toBe(409);
    expect((await close({})).status).toBe(409);
    await run.advanceTo("2022-10-18T10:00:00.000Z");
    expect(run.ending()?.status).toBe("SUCCEEDED");
    expect((await world.session(1)).results[0]).toMatchObject({ present: 4, quorate: true });
  });

  it("nothing can be done any more once it was counted", async () => {
    for (const act of [extend, remind, close, cancel]) {
      expect((await act({ reason: "Muộn", number: "2" })).status).toBe(409);
    }
    expect((await world.session(1)).state).toBe("announced");
  });
});

describe("a session that ends before its time", () => {
  let run: Awaited<ReturnType<typeof sessionMachine>>;
  const begin = async () => {
    world = await voteWorld();
    await world.nominate(1, "kon-tum");
    await world.nominate(2, "gia-lai");
    await world.open(1);
    run = await sessionMachine(world, 1);
  };
  afterEach(async () => {
    await run.close();
    await world.close();
  });

  it("is cancelled with its reason: never counted, everyone told once, nominations waiting", async () => {
    await begin();
    await world.cast("an-dak-lak", agreeTo(1, 2));
    const link = world.ballotToken("an-dak-nong");
    const lost = await cancel({ reason: "Danh sách thiếu một đề nghị" }, "an-lam-dong");
    expect([lost.status, String(lost.body)]).toEqual([
      409,
      expect.stringContaining("thành viên của phiên không hủy được"),
    ]);
    expect((await world.session(1)).state).toBe("open");
    expect((await cancel({ reason: " " })).status).toBe(422);
    expect((await cancel({ reason: "Danh sách thiếu một đề nghị" })).status).toBe(303);
    expect((await cancel({ reason: "Lần nữa" })).status).toBe(303);
    expect(await world.session(1)).toMatchObject({
      state: "cancelled",
      keys: [],
      results: [],
      cancelled: { by: "desk", reason: "Danh sách thiếu một đề nghị", cast: 1 },
    });
    await run.resume();
    expect(run.ending()?.status).toBe("SUCCEEDED");
    expect(readersOf(mailsOf("session-cancelled"))).toEqual([
      "an-dak-lak",
      "an-dak-nong",
      "an-gia-lai",
      "an-kon-tum",
      "an-lam-dong",
      "desk",
    ]);
    await world.steps.announce({ sessionId: session });
    expect(mailsOf("session-cancelled")).toHaveLength(6);
    expect((await world.vote(linkVisit(link))).status).toBe(410);
    expect(await world.sessions.unfinished()).toEqual([]);
    expect(world.resumed.filter(({ token }) => token.startsWith("token of"))).toEqual([]);

    // So that nobody cancels until a result fits, the next one is counted once a ballot is in.
    expect(await world.open(2)).toMatchObject({
      session: { cancelledBefore: [{ by: "desk", cast: 1 }] },
    });
    await world.steps.invite({ sessionId: anId("s", 2), round: 1, taskToken: "two" });
    await world.cast("an-dak-lak", agreeTo(1, 2));
    const visit = await visitOf("desk", { reason: "Lần nữa" });
    const again = await cancelSessionRoute(world)({ ...visit, params: { id: anId("s", 2) } });
    expect([again.status, String(again.body)]).toEqual([
      409,
      expect.stringContaining("không hủy thêm lần nữa được"),
    ]);
    expect((await world.session(2)).state).toBe("open");
  });

  it("is cancelled or counted, when both come at the second of closing, never both", async () => {
    await begin();
    for (const voter of ["an-kon-tum", "an-gia-lai"])
      await world.cast(voter, {
        ...agreeTo(voter === "an-kon-tum" ? 2 : 1),
      });
    for (const voter of ["an-dak-lak", "an-dak-nong"]) await world.cast(voter, agreeTo(1, 2));
    const [, cancelled] = await Promise.all([
      // A lost race is tried again by the workflow's retry, as below.
      world.steps.tally({ sessionId: session, round: 1 }).catch(() => undefined),
      cancel({ reason: "Cùng lúc" }),
    ]);
    expect(await world.steps.tally({ sessionId: session, round: 1 })).toEqual({ outcome: "final" });
    const { state, results, keys } = await world.session(1);
    const ended = [state, results.length, keys.length, cancelled.status];
    expect([
      ["cancelled", 0, 0, 303],
      ["counted", 1, 1, 409],
    ]).toContainEqual(ended);
  });

  it("tells of a cancellation that its workflow did not hear of, by the sweep", async () => {
    await begin();
    const { resume } = world.executions;
    const deaf = { ...world.executions, resume: () => Promise.reject(new Error("away")) };
    const visit = await visitOf("an-lam-dong", { reason: "Mất mạng" });
    await cancelSessionRoute({ ...world, executions: deaf })(visit);
    expect(world.resumed).toEqual([]);
    const executions = { ...world.executions, resume };
    expect(await healSessions({ ...world, executions })()).toBe(1);
    await run.resume();
    expect(mailsOf("session-cancelled")).toHaveLength(6);
    expect(await healSessions(world)()).toBe(0);
  });

  it.each(["ended", "absent"] as const)(
    "goes on by another workflow where its own is %s",
    async (there) => {
      await begin();
      const started: unknown[] = [];
      const executions = {
        ...world.executions,
        look: (_machine: string, { runs = 1 }: Run) =>
          Promise.resolve(runs === 1 && started.length === 0 ? there : ("running" as const)),
        startSession: (...asked: unknown[]) => Promise.resolve(void started.push(asked)),
      };
      expect(await healSessions({ ...world, executions })()).toBe(1);
      expect(started).toMatchObject([
        [{ id: session, round: 1, ...(there === "ended" && { runs: 2 }) }, expect.any(Number)],
      ]);
      expect(await healSessions({ ...world, executions })()).toBe(0);
    },
  );

  it("is left alone when it came to its end after the sweep had listed it", async () => {
    await begin();
    const listed = await world.sessions.unfinished();
    await world.sessions.save({ ...(await world.session(1)), state: "announced", done: true });
    const sessions = { ...world.sessions, unfinished: () => Promise.resolve(listed) };
    const executions = { ...world.executions, look: () => Promise.resolve("ended" as const) };
    expect(await healSessions({ ...world, sessions, executions })()).toBe(0);
    expect((await world.session(1)).runs).toBeUndefined();
  });

  it("is closed early when nothing is left to vote on, and not for whom of the members is missing", async () => {
    await begin();
    const withdraw = async (number: number) => {
      const before = (await world.nominations.find(id(number)))!;
      const { holder: _holder, due: _due, ...rest } = before;
      const after = { ...rest, state: "closed", ending: "withdrawn" } as const;
      await world.nominations.save({ before, events: [], after });
    };
    for (const [voter, answers] of [
      ["an-gia-lai", agreeTo(1)],
      ["an-dak-lak", agreeTo(1, 2)],
      ["an-dak-nong", agreeTo(1, 2)],
      ["an-lam-dong", agreeTo(1, 2)],
    ] as const) {
      await world.cast(voter, answers);
    }
    expect((await close()).status).toBe(409);
    // Only the member who is missing has nobody left to vote on: to say so would name that member.
    await withdraw(2);
    expect((await close()).status).toBe(409);
    await withdraw(1);
    expect(String((await close()).body)).toContain("Còn 1 thành viên chưa bỏ phiếu");
    expect((await close({})).status).toBe(303);
    expect((await close({})).status).toBe(303);
    await run.resume();
    expect(run.ending()?.status).toBe("SUCCEEDED");
    expect((await world.session(1)).results[0]?.candidates.map(({ why }) => why)).toEqual([
      "withdrawn",
      "withdrawn",
    ]);
  });
});
