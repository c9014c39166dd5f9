import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { after } from "../../../../schemas/values/dates.ts";
import { sweepDeadlines } from "../../../../functions/desk/sweep/sweep-deadlines.ts";
import type { Run } from "../../../../functions/ports/workflows.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { reviewVisit } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;

const sweepAt = (now: string) => {
  world.setNow(now);
  return sweepDeadlines(world)();
};

beforeEach(async () => {
  world = await deskWorld();
  await world.nominate(1); // Opened on Monday 10/10/2022, due on Monday 17/10.
});
afterEach(() => world.close());

describe("the sweep reminds", () => {
  it.each([
    ["on the Thursday before", "2022-10-13T03:00:00.000Z", 0],
    ["on the Friday before, one working day ahead", "2022-10-14T03:00:00.000Z", 1],
    ["on that Friday before seven in the morning", "2022-10-13T23:00:00.000Z", 0],
    ["on that Friday at night", "2022-10-14T13:00:00.000Z", 0],
    ["on the Sunday between", "2022-10-16T03:00:00.000Z", 0],
    ["on the day itself", "2022-10-17T03:00:00.000Z", 1],
    ["when it is overdue", "2022-10-18T03:00:00.000Z", 1],
  ])("%s: %s", async (_when, now, reminded) => {
    expect(await sweepAt(now)).toMatchObject({ looked: 1, failed: 0 });
    expect(world.tokens("lan")).toHaveLength(1 + reminded);
  });

  it("once a day, with a link that works, and again on the next working day", async () => {
    await sweepAt("2022-10-17T01:00:00.000Z");
    await sweepAt("2022-10-17T01:15:00.000Z");
    await sweepAt("2022-10-17T10:00:00.000Z");
    expect(world.tokens("lan")).toHaveLength(2);
    await sweepAt("2022-10-18T01:00:00.000Z");
    const tokens = world.tokens("lan");
    expect(tokens).toHaveLength(3);
    const reply = await reviewDossier(world)(reviewVisit(tokens[2]!, { answer: "approve" }));
    expect(reply.status).toBe(303);
  });

  it("nobody about a stage that is answered", async () => {
    await reviewDossier(world)(reviewVisit(world.tokens("lan")[0]!, { answer: "approve" }));
    await sweepAt("2022-10-18T03:00:00.000Z");
    expect(world.tokens("lan")).toHaveLength(1);
  });
});

describe("the sweep brings records and workflows together", () => {
  it("passes on an answer that was saved while the workflow could not be reached, once", async () => {
    world.engine.hears = false;
    await reviewDossier(world)(reviewVisit(world.tokens("lan")[0]!, { answer: "approve" }));
    world.engine.hears = true;
    expect(await sweepAt("2022-10-10T04:00:00.000Z")).toMatchObject({ resumed: 1 });
    expect(await sweepAt("2022-10-10T04:15:00.000Z")).toMatchObject({ resumed: 0 });
    expect(world.resumed).toEqual([
      { token: `token of ${anId("n", 1)}`, result: { outcome: "advanced" } },
    ]);
  });

  it("starts a workflow for a nomination that has none, and only then", async () => {
    expect(await sweepAt("2022-10-10T04:00:00.000Z")).toMatchObject({ started: 0 });
    const stands = await world.nomination(1);
    const after = { ...stands, id: anId("n", 2), visit: 0, eventCount: 0 };
    await world.nominations.save({ after, events: [] });
    world.engine.states.set(anId("n", 2), "absent");
    expect(await sweepAt("2022-10-10T04:15:00.000Z")).toMatchObject({ looked: 2, started: 1 });
    expect(world.started).toMatchObject([{ id: anId("n", 2) }]);
  });

  it("starts another one where a workflow gave up, from where the nomination stands", async () => {
    const started: Parameters<typeof world.executions.startNomination>[0][] = [];
    const executions = {
      ...world.executions,
      gaveUp: () => Promise.resolve(({ runs = 1 }: Run) => runs < 3),
      look: (_machine: string, { runs = 1 }: Run) =>
        Promise.resolve(runs < 3 ? ("ended" as const) : ("running" as const)),
      startNomination: (nomination: (typeof started)[number]) => {
        started.push(nomination);
        return Promise.resolve();
      },
    };
    world.setNow("2022-10-11T03:00:00.000Z");
    const sweep = sweepDeadlines({ ...world, executions });
    expect([await sweep(), await sweep(), await sweep()]).toMatchObject([
      { restarted: 1 },
      { restarted: 1 },
      { restarted: 0 },
    ]);
    const stands = { id: anId("n", 1), current: 0, visit: 1, state: "in-stage" };
    expect(started).toMatchObject([
      { ...stands, runs: 2 },
      { ...stands, runs: 3 },
    ]);
    expect((await world.stage(1)).answer).toBeUndefined();
  });

  it("goes on with the others when one fails", async () => {
    await world.nominate(2);
    const { look } = world.executions;
    const altered = {
      ...world,
      executions: {
        ...world.executions,
        gaveUp: () => Promise.resolve(() => true),
        look: (...asked: Parameters<typeof look>) =>
          asked[1].id === anId("n", 1) ? Promise.reject(new Error("throttled")) : look(...asked),
      },
    };
    world.setNow("2022-10-17T03:00:00.000Z");
    expect(await sweepDeadlines(altered)()).toMatchObject({ looked: 2, failed: 1, reminded: 1 });
    expect(world.tokens("lan", 2)).toHaveLength(2);
  });

  it("asks for the workflows of those alone that gave up or left something undone", async () => {
    for (const number of [2, 3, 4]) await world.nominate(number);
    world.engine.states.set(anId("n", 2), "ended");
    const asked: string[] = [];
    const { look } = world.executions;
    const executions = {
      ...world.executions,
      look: (machine: "nomination" | "session" | "decision", record: Run) => {
        asked.push(record.id);
        return look(machine, record);
      },
    };
    world.setNow("2022-10-10T04:00:00.000Z");
    const sweep = sweepDeadlines({ ...world, executions });
    expect(await sweep()).toMatchObject({ looked: 4, restarted: 1 });
    expect(asked).toEqual([anId("n", 2)]);
    // Overdue, and its workflow did not prolong it.
    world.setNow("2022-10-17T18:00:00.000Z");
    const unheard = { ...executions, gaveUp: () => Promise.reject(new Error("throttled")) };
    expect(await sweepDeadlines({ ...world, executions: unheard })()).toMatchObject({
      looked: 4,
      restarted: 1,
      failed: 1,
    });
  });

  it("goes on where the one before had no time left, until it has looked at everybody", async () => {
    const stands = await world.nomination(1);
    const many = 450;
    for (let number = 2; number <= many; number += 1) {
      const after = { ...stands, id: anId("n", number), eventCount: 0 };
      await world.nominations.save({ after, events: [] });
    }
    let seconds = 0;
    const hurried = {
      ...world,
      clock: { now: () => after("2022-10-10T04:00:00.000Z", (seconds += 1)) },
    };
    const looked: number[] = [];
    for (let run = 1; run <= 4; run += 1) looked.push((await sweepDeadlines(hurried)()).looked);
    expect(looked[0]).toBeLessThan(many);
    expect(looked.slice(0, 3).reduce((sum, one) => sum + one)).toBe(many);
    expect(looked[3]).toBe(looked[0]);
  });
});

describe("the sweep reminds alliances of a campaign's registration", () => {
  it.each([
    ["four working days before the end", "2022-02-22T03:00:00.000Z", 0],
    ["three working days before", "2022-02-23T03:00:00.000Z", 5],
    ["when it is over", "2022-03-01T03:00:00.000Z", 0],
  ])("%s: %s", async (_when, now, reminded) => {
    const year = { campaignId: "phong-trao", name: "Phong trào", year: 2022, pledge: "Cam kết." };
    const stored = await storedWorld();
    const word = { actor: { kind: "system" }, facts: {} } as const;
    const opened = { ...year, id: anId("c", 1), until: "2022-02-28", openedAt: now };
    await stored.registry.launch(opened, undefined, word);
    stored.setNow(now);
    expect(await sweepDeadlines(stored)()).toMatchObject({ reminded, failed: 0 });
    await sweepDeadlines(stored)();
    expect(stored.mailedTokens("pledge")).toHaveLength(reminded);
    await stored.close();
  });
});
