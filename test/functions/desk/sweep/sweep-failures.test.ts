import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sweepDeadlines } from "../../../../functions/desk/sweep/sweep-deadlines.ts";
import { StaleWrite, Unavailable } from "../../../../functions/platform/pure/errors.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { reviewVisit } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { captureLog, type LogLine } from "../../../support/captured-log.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
let lines: readonly LogLine[];

beforeEach(async () => {
  world = await deskWorld();
  await world.nominate(1);
  world.setNow("2022-10-10T04:00:00.000Z");
  lines = captureLog();
});
afterEach(() => world.close());

const errors = () => lines.filter(({ level }) => level === "ERROR");
const counted = (metric: string) => lines.filter((line) => line[metric] === 1).length;
const sweepWithFailing = (port: keyof typeof world, method: string, error: Error) =>
  sweepDeadlines({
    ...world,
    [port]: { ...(world[port] as object), [method]: () => Promise.reject(error) },
  })();

describe("a failed step of the sweep", () => {
  it.each([
    ["registrySheets", "writeOn", "Write registry sheets"],
    ["mailer", "sendWaiting", "Send waiting emails"],
    ["registry", "joining", "Remind of join requests"],
    ["registry", "campaignYears", "Remind of pledges"],
    ["executions", "gaveUp", "List failed workflows"],
    ["mailRecords", "makeGood", "Reconcile undelivered emails"],
    ["stalls", "all", "Load stalls"],
    ["stalls", "note", "Record stalls"],
    ["standings", "keep", "Store waiting counts"],
  ] as const)("is logged and counted, and the rest runs: %s.%s", async (port, method, step) => {
    const result = await sweepWithFailing(port, method, new Unavailable("table"));
    expect(result).toMatchObject({ looked: 1, failed: 1 });
    expect(errors()).toMatchObject([
      { message: `${step} failed`, error: { name: "Unavailable", message: "table" } },
    ]);
    expect(counted("SweepFailures")).toBe(1);
  });

  it("names the record", async () => {
    const id = anId("n", 2);
    const after = { ...(await world.nomination(1)), id, visit: 0, eventCount: 0 };
    await world.nominations.save({ after, events: [] });
    world.engine.states.set(id, "absent");
    await sweepWithFailing("executions", "startNomination", new Unavailable("workflows"));
    expect(errors()).toMatchObject([{ message: "Reconcile nomination failed", recordId: id }]);
  });

  it("raises no alarm when it only lost to a concurrent write", async () => {
    await sweepWithFailing("stalls", "note", new StaleWrite("condition"));
    expect(lines[0]).toMatchObject({ level: "WARN", error: { name: "StaleWrite" } });
    expect(counted("SweepFailures")).toBe(0);
  });
});

it("logs only the totals of a sweep in which nothing fails", async () => {
  await sweepDeadlines(world)();
  expect(lines).toMatchObject([{ level: "INFO", looked: 1, failures: 0 }]);
});

it("reports a resume that fails after a review, and again in the sweep", async () => {
  world.engine.hears = false;
  const review = reviewVisit(world.tokens("lan")[0]!, { answer: "approve" });
  expect((await reviewDossier(world)(review)).status).toBe(303);
  await sweepDeadlines(world)();
  const entry = { message: "Resume workflow failed", recordId: anId("n", 1) };
  expect(errors()).toMatchObject([entry, entry, { metric: "SweepFailures" }]);
  expect(counted("ResumeFailures")).toBe(2);
});
