import { describe, expect, it } from "vitest";
import { stages as catalogue } from "#schemas/catalogue/stages.ts";
import { runWorkflow } from "#test/support/run-workflow.ts";
import { alwaysReturns, returnsInOrder, type ScriptedTask } from "#test/support/scripted-tasks.ts";
import { stateMachines } from "#workflows/definitions.ts";

const day = 86_400_000;
const fiveDays = { secondsToAnswer: (5 * day) / 1000 };
const flagRoute = [
  { name: "province-review", ...fiveDays },
  { name: "cluster-vote", ...fiveDays },
  { name: "appraisal", ...fiveDays },
  { name: "council-vote", ...fiveDays },
  { name: "decision", ...fiveDays },
];
const advanced = { outcome: "advanced" };
const returned = { outcome: "returned", reasons: [{ reason: "Thiếu chữ ký" }] };

const run = (tasks: Readonly<Record<string, ScriptedTask>> = {}, stages: readonly object[] = flagRoute) =>
  runWorkflow(stateMachines.nomination.source, {
    input: { nominationId: "n-1", stages },
    tasks: {
      CloseNomination: ({ outcome }) => ({ ending: (outcome as { outcome: string }).outcome }),
      ...tasks,
    },
  });

describe("the nomination machine", () => {
  it("carries a flag nomination through five stages in 14 transitions", async () => {
    const nomination = await run();
    for (const { name } of flagRoute) {
      expect(nomination.tokens.at(-1)?.payload).toMatchObject({
        nominationId: "n-1",
        current: flagRoute.findIndex((stage) => stage.name === name),
        visit: flagRoute.findIndex((stage) => stage.name === name) + 1,
      });
      await nomination.answer(advanced);
    }

    expect(nomination.visited).toEqual([
      "Set off",
      "Province next?",
      "Province review",
      "Cluster next?",
      "Cluster vote",
      "National desk next?",
      "National appraisal",
      "Council next?",
      "Council vote",
      "Chairman next?",
      "Chairman signs",
      "Grantor next?",
      "Stage decided",
      "Close nomination",
    ]);
    expect(nomination.transitions).toBe(14);
    expect(nomination.ending).toEqual({ status: "SUCCEEDED", output: { ending: "advanced" } });
    await nomination.close();
  });

  it("has a Choice for every stage of the catalogue, in its order", () => {
    const chosen = [...stateMachines.nomination.source.matchAll(/\.name = '([^']+)'/gu)].map(([, name]) => name);
    expect(chosen).toEqual(Object.keys(catalogue));
  });

  const names = Object.keys(catalogue);
  const pairs = names.flatMap((first) => names.map((second) => [first, second]));

  it.each(pairs)("opens %s and then %s once each, with its own timeout", async (first, second) => {
    const route = [first, second].map((name, index) => ({ name, secondsToAnswer: 60 * (index + 1) }));
    const nomination = await run({}, route);
    await nomination.answer(advanced);
    await nomination.clock.advance(119_000);
    await nomination.answer(advanced);
    expect(nomination.calls.map(({ task, payload }) => [task, payload["current"], payload["visit"]])).toEqual([
      ["OpenStage", 0, 1],
      ["OpenStage", 1, 2],
      ["CloseNomination", undefined, undefined],
    ]);
    await nomination.close();
  });

  it.each([
    ["three stages", 12, flagRoute.slice(2), [advanced, advanced, advanced]],
    ["five stages and a return", 24, flagRoute, [returned, ...flagRoute.map(() => advanced), advanced]],
    ["five stages and a timeout", 18, flagRoute, ["silent", ...flagRoute.map(() => advanced)]],
  ])("takes %s in %i transitions", async (_, transitions, route, acts) => {
    const nomination = await run({ EscalateStage: alwaysReturns({ outcome: "waiting", seconds: 60 }) }, route);
    for (const act of acts) await (act === "silent" ? nomination.clock.advance(5 * day) : nomination.answer(act));
    expect([nomination.ending?.status, nomination.transitions]).toEqual(["SUCCEEDED", transitions]);
    await nomination.close();
  });

  it("completes a route of one stage", async () => {
    const nomination = await run({}, [{ name: "decision", ...fiveDays }]);
    await nomination.answer(advanced);
    expect(nomination.ending).toMatchObject({ status: "SUCCEEDED" });
    await nomination.close();
  });

  it("goes back to the stage that returned the dossier, with a new sequence number", async () => {
    const nomination = await run();
    await nomination.answer(advanced);
    await nomination.answer(returned);
    expect(nomination.state).toBe("Await revision");
    expect(nomination.tokens.at(-1)?.payload).toMatchObject({ current: 1, visit: 3 });

    await nomination.answer(advanced);
    expect(nomination.state).toBe("Cluster vote");
    expect(nomination.tokens.at(-1)?.payload).toMatchObject({ current: 1, visit: 4 });
    await nomination.close();
  });

  it("resumes at the nomination's current stage when restarted", async () => {
    const position = { current: 2, visit: 5 };
    const nomination = await runWorkflow(stateMachines.nomination.source, {
      input: { nominationId: "n-1", stages: flagRoute, ...position },
      tasks: { CloseNomination: alwaysReturns({ ending: "decided" }) },
    });
    expect(nomination.tokens.at(-1)?.payload).toMatchObject(position);
    await nomination.answer(advanced);
    expect(nomination.tokens.at(-1)?.payload).toMatchObject({ current: 3, visit: 6 });
    await nomination.close();
  });

  it.each([
    ["rejected", { outcome: "rejected", reason: "Không đúng đối tượng" }],
    ["not chosen", { outcome: "not-chosen", reason: "Chưa đủ phiếu" }],
    ["withdrawn", { outcome: "withdrawn" }],
  ])("closes a nomination that is %s", async (_, outcome) => {
    const nomination = await run();
    await nomination.answer(advanced);
    await nomination.answer(outcome);
    expect(nomination.visited.at(-1)).toBe("Close nomination");
    expect(nomination.calls.at(-1)?.payload).toMatchObject({ nominationId: "n-1", outcome });
    expect(nomination.ending).toEqual({
      status: "SUCCEEDED",
      output: { ending: outcome.outcome },
    });
    await nomination.close();
  });

  it("keeps escalating an unanswered stage and never approves automatically", async () => {
    const nomination = await run({
      EscalateStage: alwaysReturns({ outcome: "waiting", seconds: (2 * day) / 1000 }),
    });
    await nomination.clock.advance(5 * day);
    await nomination.clock.advance(2 * day);
    await nomination.clock.advance(2 * day);
    expect(nomination.visited.filter((state) => !state.endsWith("?"))).toEqual([
      "Set off",
      "Province review",
      ...Array.from({ length: 3 }, () => ["Escalate stage", "Stage decided", "Province review"]).flat(),
    ]);
    expect(nomination.tokens.map(({ payload }) => payload["visit"])).toEqual([1, 1, 1, 1]);
    await nomination.answer(advanced);
    expect(nomination.tokens.at(-1)?.payload).toMatchObject({ current: 1, visit: 2 });
    await nomination.close();
  });

  it("accepts an answer that arrived just before the timeout", async () => {
    const nomination = await run({ EscalateStage: alwaysReturns(advanced) });
    await nomination.clock.advance(5 * day);
    expect(nomination.tokens.at(-1)?.payload).toMatchObject({ current: 1, visit: 2 });
    await nomination.close();
  });

  it("waits for a revision if the timeout finds a return", async () => {
    const nomination = await run({ EscalateStage: alwaysReturns(returned) });
    await nomination.clock.advance(5 * day);
    expect(nomination.calls.at(-1)).toMatchObject({ task: "AwaitRevision", payload: { current: 0, visit: 2 } });
    await nomination.close();
  });

  it("closes the nomination if the timeout finds the last stage's advance", async () => {
    const nomination = await run({ EscalateStage: alwaysReturns(advanced) }, flagRoute.slice(-1));
    await nomination.clock.advance(5 * day);
    expect(nomination.ending).toEqual({ status: "SUCCEEDED", output: { ending: "advanced" } });
    await nomination.close();
  });

  it.each([advanced, returned])(
    "goes back to the plan after a timeout, once the stage has $outcome",
    async (answer) => {
      const nomination = await run({ EscalateStage: alwaysReturns({ outcome: "waiting", seconds: 60 }) });
      await nomination.clock.advance(5 * day);
      await nomination.answer(answer);
      const { transitions } = nomination;

      await nomination.clock.advance(4 * day);
      expect(nomination.transitions).toBe(transitions);
      await nomination.close();
    },
  );

  it("issues a new task token after a timeout", async () => {
    const nomination = await run({
      EscalateStage: alwaysReturns({ outcome: "waiting", seconds: 60 }),
    });
    const late = nomination.tokens.at(-1);
    await nomination.clock.advance(5 * day);
    expect(nomination.tokens.at(-1)?.token).not.toBe(late?.token);
    await nomination.close();
  });

  it("reminds a cooperative that does not answer, then lets the nomination lapse", async () => {
    const nomination = await run({
      EscalateRevision: returnsInOrder({ outcome: "waiting", seconds: 60 }, { outcome: "lapsed" }),
    });
    await nomination.answer(returned);
    await nomination.clock.advance(5 * day);
    expect(nomination.state).toBe("Await revision");
    await nomination.clock.advance(60_000);
    expect(nomination.ending).toEqual({ status: "SUCCEEDED", output: { ending: "lapsed" } });
    await nomination.close();
  });

  it("retries transient errors and fails on permanent ones", async () => {
    const unavailable = Object.assign(new Error("later"), { name: "Unavailable" });
    const recovered = await run({
      EscalateStage: returnsInOrder(unavailable, unavailable, advanced),
    });
    await recovered.clock.advance(5 * day + 60_000);
    expect(recovered.tokens.at(-1)?.payload).toMatchObject({ current: 1, visit: 2 });
    await recovered.close();

    const broken = await run({
      EscalateStage: returnsInOrder(Object.assign(new Error("never"), { name: "NotFound" })),
    });
    await broken.clock.advance(5 * day);
    expect(broken.ending).toMatchObject({ status: "FAILED", error: "NotFound" });
    await broken.close();
  });
});
