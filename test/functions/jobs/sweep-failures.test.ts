// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { StaleWrite, Unavailable } from "#functions/platform/pure/errors.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { captureLog, type LogLine } from "#test/support/captured-log.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let lines: readonly LogLine[];

beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
  deps.setNow("2022-10-10T04:00:00.000Z");
  lines = captureLog();
});
afterEach(() => deps.close());

const errors = () => lines.filter(({ level }) => level === "ERROR");
const countMetric = (metric: string) => lines.filter((line) => line[metric] === 1).length;
const sweepWithFailing = (port: keyof typeof deps, method: string, error: Error) =>
  sweepDeadlines({
    ...deps,
    [port]: { ...(deps[port] as object), [method]: () => Promise.reject(error) },
  });

async function saveWithoutExecution() {
  const id = anId("n", 2);
  const after = { ...(await deps.nomination(1)), id, visit: 0, eventCount: 0 };
  await deps.nominations.save({ after, events: [] });
  deps.engine.states.set(id, "absent");
  return id;
}

describe("a failed step of the sweep", () => {
  it.each([
    ["registrySheets", "resumeImport", "Write registry sheets"],
    ["mailer", "retryPending", "Send waiting emails"],
    ["registry", "listOpenJoinRequests", "Remind of join requests"],
    ["registry", "listCampaignYears", "Remind of pledges"],
    ["executions", "loadFailureCheck", "List failed workflows"],
    ["mailRecords", "resolveBounces", "Reconcile undelivered emails"],
    ["stalls", "listAll", "Load stalls"],
    ["stalls", "saveMany", "Record stalls"],
    ["waitingCounts", "beginRecount", "Load counters"],
  ] as const)("is logged and counted, and the rest runs: %s.%s", async (port, method, step) => {
    const result = await sweepWithFailing(port, method, new Unavailable("table"));
    expect(result).toMatchObject({ looked: 1, failed: 1 });
    expect(errors()).toMatchObject([{ message: `${step} failed`, error: { name: "Unavailable", message: "table" } }]);
    expect(countMetric("SweepFailures")).toBe(1);
  });

  it("logs the record id", async () => {
    const id = await saveWithoutExecution();
    await sweepWithFailing("executions", "startNomination", new Unavailable("workflows"));
    expect(errors()).toMatchObject([{ message: "Reconcile nomination failed", recordId: id }]);
  });

  it("raises no alarm for a write conflict", async () => {
    await sweepWithFailing("stalls", "saveMany", new StaleWrite("condition"));
    expect(lines[0]).toMatchObject({ level: "INFO", error: { name: "StaleWrite" } });
    expect(lines.at(-1)).toMatchObject({ failures: 0 });
    expect(countMetric("SweepFailures")).toBe(0);
  });
});

describe("the warning that a dossier cannot be advanced", () => {
  const listStallKinds = async () => (await deps.stalls.listAll()).map(({ kind }) => kind);

  it("is recorded if its execution cannot be started", async () => {
    await saveWithoutExecution();
    await sweepWithFailing("executions", "startNomination", new Unavailable("workflows"));
    expect(await listStallKinds()).toContain("adrift");
  });

  it.each([new Unavailable("table"), new StaleWrite("condition")])(
    "is not recorded if only passing on its overdue review meets $name",
    async (error) => {
      deps.setNow("2022-12-12T04:00:00.000Z");
      await sweepWithFailing("nominations", "save", error);
      expect(lines).toContainEqual(
        expect.objectContaining({ message: expect.stringMatching(/^Follow up nomination/) }),
      );
      expect(await listStallKinds()).not.toContain("adrift");
    },
  );
});

it("logs only the totals of a sweep in which nothing fails", async () => {
  await sweepDeadlines(deps);
  expect(lines).toMatchObject([{ level: "INFO", looked: 1, failures: 0 }]);
});

it("reports a resume that fails after a review, and again in the sweep", async () => {
  deps.engine.acceptsResume = false;
  const review = aReviewRequest(deps.tokens("lan")[0]!, { answer: "approve" });
  expect((await reviewDossier(deps, review)).status).toBe(303);
  await sweepDeadlines(deps);
  const entry = { message: "Resume workflow failed", recordId: anId("n", 1) };
  expect(errors()).toMatchObject([entry, entry, { metric: "SweepFailures" }]);
  expect(countMetric("ResumeFailures")).toBe(2);
});
