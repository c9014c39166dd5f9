// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import type { ExecutionRef } from "#functions/ports/workflows.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;

const sweepAt = (now: string) => {
  deps.setNow(now);
  return sweepDeadlines(deps);
};

beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1); // Opened on Monday 10/10/2022, due on Monday 17/10.
});
afterEach(() => deps.close());

describe("deadline reminders of the sweep", () => {
  it.each([
    ["on the Thursday before", "2022-10-13T03:00:00.000Z", 0],
    ["on the Friday before, one working day ahead", "2022-10-14T03:00:00.000Z", 1],
    ["on that Friday before seven in the morning", "2022-10-13T23:00:00.000Z", 0],
    ["on that Friday at night", "2022-10-14T13:00:00.000Z", 0],
    ["on the Sunday between", "2022-10-16T03:00:00.000Z", 0],
    ["on the day itself, if no sweep ran on the Friday", "2022-10-17T03:00:00.000Z", 1],
    ["when it is overdue", "2022-10-18T03:00:00.000Z", 1],
  ])("%s: %s", async (_when, now, reminded) => {
    expect(await sweepAt(now)).toMatchObject({ looked: 1, failed: 0 });
    expect(deps.tokens("lan")).toHaveLength(1 + reminded);
  });

  it("sends one a day, with a working link, and another on the next working day", async () => {
    await sweepAt("2022-10-17T01:00:00.000Z");
    await sweepAt("2022-10-17T01:15:00.000Z");
    await sweepAt("2022-10-17T10:00:00.000Z");
    expect(deps.tokens("lan")).toHaveLength(2);
    await sweepAt("2022-10-18T01:00:00.000Z");
    const tokens = deps.tokens("lan");
    expect(tokens).toHaveLength(3);
    const reply = await reviewDossier(deps, aReviewRequest(tokens[2]!, { answer: "approve" }));
    expect(reply.status).toBe(303);
  });

  it("sends none for an answered stage", async () => {
    await reviewDossier(deps, aReviewRequest(deps.tokens("lan")[0]!, { answer: "approve" }));
    await sweepAt("2022-10-18T03:00:00.000Z");
    expect(deps.tokens("lan")).toHaveLength(1);
  });
});

describe("the sweep reconciles records and workflows", () => {
  it("delivers, once, an answer saved while the workflow was unreachable", async () => {
    deps.engine.acceptsResume = false;
    await reviewDossier(deps, aReviewRequest(deps.tokens("lan")[0]!, { answer: "approve" }));
    deps.engine.acceptsResume = true;
    expect(await sweepAt("2022-10-10T04:00:00.000Z")).toMatchObject({ resumed: 1 });
    expect(await sweepAt("2022-10-10T04:15:00.000Z")).toMatchObject({ resumed: 0 });
    expect(deps.resumed).toEqual([{ token: `token of ${anId("n", 1)}`, result: { outcome: "advanced" } }]);
  });

  it("starts a workflow for a nomination that has none, and only then", async () => {
    expect(await sweepAt("2022-10-10T04:00:00.000Z")).toMatchObject({ started: 0 });
    const current = await deps.nomination(1);
    const after = { ...current, id: anId("n", 2), visit: 0, eventCount: 0 };
    await deps.nominations.save({ after, events: [] });
    deps.engine.states.set(anId("n", 2), "absent");
    expect(await sweepAt("2022-10-10T04:15:00.000Z")).toMatchObject({ looked: 2, started: 1 });
    expect(deps.started).toMatchObject([{ id: anId("n", 2) }]);
  });

  it("starts the workflow of a submission that died two minutes ago", async () => {
    const since = "2022-10-10T03:58:00.000Z";
    const after = { ...(await deps.nomination(1)), id: anId("n", 2), visit: 0, eventCount: 0, since };
    await deps.nominations.save({ after, events: [] });
    deps.engine.states.set(after.id, "absent");
    expect(await sweepAt("2022-10-10T04:00:00.000Z")).toMatchObject({ started: 1 });
  });

  it("restarts a failed workflow from the nomination's current stage", async () => {
    const started: Parameters<typeof deps.executions.startNomination>[0][] = [];
    const executions = {
      ...deps.executions,
      loadFailureCheck: () => Promise.resolve(({ runs = 1 }: ExecutionRef) => runs < 3),
      getStatus: (_machine: string, { runs = 1 }: ExecutionRef) =>
        Promise.resolve(runs < 3 ? ("ended" as const) : ("running" as const)),
      startNomination: (nomination: (typeof started)[number]) => {
        started.push(nomination);
        return Promise.resolve();
      },
    };
    deps.setNow("2022-10-11T03:00:00.000Z");
    const sweep = sweepDeadlines.bind(undefined, { ...deps, executions });
    expect([await sweep(), await sweep(), await sweep()]).toMatchObject([
      { restarted: 1 },
      { restarted: 1 },
      { restarted: 0 },
    ]);
    const current = { id: anId("n", 1), current: 0, visit: 1, state: "in-stage" };
    expect(started).toMatchObject([
      { ...current, runs: 2 },
      { ...current, runs: 3 },
    ]);
    expect((await deps.stage(1)).answer).toBeUndefined();
  });

  it("continues with the other nominations when one fails", async () => {
    await deps.nominate(2);
    const { getStatus } = deps.executions;
    const failingDeps = {
      ...deps,
      executions: {
        ...deps.executions,
        loadFailureCheck: () => Promise.resolve(() => true),
        getStatus: (...asked: Parameters<typeof getStatus>) =>
          asked[1].id === anId("n", 1) ? Promise.reject(new Error("throttled")) : getStatus(...asked),
      },
    };
    deps.setNow("2022-10-17T03:00:00.000Z");
    expect(await sweepDeadlines(failingDeps)).toMatchObject({
      looked: 2,
      failed: 1,
      reminded: 1,
    });
    expect(deps.tokens("lan", 2)).toHaveLength(2);
  });

  it("queries only workflows that failed or left work undone", async () => {
    for (const number of [2, 3, 4]) await deps.nominate(number);
    deps.engine.states.set(anId("n", 2), "ended");
    const asked: string[] = [];
    const { getStatus } = deps.executions;
    const executions = {
      ...deps.executions,
      getStatus: (machine: "nomination" | "session" | "decision", record: ExecutionRef) => {
        asked.push(record.id);
        return getStatus(machine, record);
      },
    };
    deps.setNow("2022-10-10T04:00:00.000Z");
    const sweep = sweepDeadlines.bind(undefined, { ...deps, executions });
    expect(await sweep()).toMatchObject({ looked: 4, restarted: 1 });
    expect(asked).toEqual([anId("n", 2)]);
    // Overdue, and its workflow did not extend the deadline.
    deps.setNow("2022-10-17T18:00:00.000Z");
    const failingExecutions = {
      ...executions,
      loadFailureCheck: () => Promise.reject(new Error("throttled")),
    };
    expect(await sweepDeadlines({ ...deps, executions: failingExecutions })).toMatchObject({
      looked: 4,
      restarted: 1,
      failed: 1,
    });
  });

  it("continues where the previous run timed out, until all nominations are checked", async () => {
    const current = await deps.nomination(1);
    const total = 450;
    for (let number = 2; number <= total; number += 1) {
      const after = { ...current, id: anId("n", number), eventCount: 0 };
      await deps.nominations.save({ after, events: [] });
    }
    let seconds = 0;
    const withFastClock = {
      ...deps,
      clock: { now: () => addSeconds("2022-10-10T04:00:00.000Z", (seconds += 1)) },
    };
    const looked: number[] = [];
    for (let run = 1; run <= 4; run += 1) looked.push((await sweepDeadlines(withFastClock)).looked);
    expect(looked[0]).toBeLessThan(total);
    expect(looked.slice(0, 3).reduce((sum, one) => sum + one)).toBe(total);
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
    const stored = await storedFixture();
    const auditEntry = { actor: { kind: "system" }, facts: {} } as const;
    const openedAt = "2022-02-14T03:00:00.000Z";
    const opened = { ...year, id: anId("c", 1), until: "2022-02-28", openedAt };
    await stored.registry.launchCampaignYear(opened, undefined, auditEntry);
    // The first sweep invites the alliances that have no link yet.
    stored.setNow(openedAt);
    expect(await sweepDeadlines(stored)).toMatchObject({ reminded: 5 });
    stored.setNow(now);
    expect(await sweepDeadlines(stored)).toMatchObject({ reminded, failed: 0 });
    await sweepDeadlines(stored);
    expect(stored.mailedTokens("pledge")).toHaveLength(5 + reminded);
    await stored.close();
  });
});
