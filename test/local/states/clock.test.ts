// @module-tag premerge

import {
  CreateStateMachineCommand,
  GetExecutionHistoryCommand,
  StartExecutionCommand,
  StopExecutionCommand,
} from "@aws-sdk/client-sfn";
import { expect, it, onTestFinished, vi } from "vitest";
import { createVirtualClock } from "#infra/local/host/clock.ts";
import { startEmbeddedStates } from "#test/support/embedded-states.ts";
import { runWorkflow } from "#test/support/run-workflow.ts";
import { waitForTokenState, invokeState, finalState } from "./cases/case.ts";

const day = 86_400_000;
const machine = (StartAt: string, States: object) => JSON.stringify({ QueryLanguage: "JSONata", StartAt, States });

const reminderMachine = machine("Ask", {
  Ask: waitForTokenState("Ask", {
    TimeoutSeconds: 86_400,
    Catch: [{ ErrorEquals: ["States.Timeout"], Next: "Remind" }],
    Next: "Done",
  }),
  Remind: invokeState("Remind", { Next: "Ask" }, { at: "{% $now() %}" }),
  Done: finalState("{% $states.input %}"),
});

it("advancing by several days runs every timer in between, in order", async () => {
  const run = await runWorkflow(reminderMachine, {
    input: {},
    tasks: { Remind: () => ({}) },
    startAt: Date.parse("2026-04-01T00:00:00Z"),
  });
  onTestFinished(() => run.close());

  await run.clock.advance(3 * day);

  const reminded = run.calls.filter(({ task }) => task === "Remind");
  expect(reminded.map(({ payload }) => payload["at"])).toEqual([
    "2026-04-02T00:00:00.000Z",
    "2026-04-03T00:00:00.000Z",
    "2026-04-04T00:00:00.000Z",
  ]);
  expect(run.state).toBe("Ask");
  expect(run.transitions).toBe(7);

  await run.answer("yes");
  expect(run.ending).toEqual({ status: "SUCCEEDED", output: "yes" });
});

it("advancing waits for a timer that real time fires while it waits for another", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const clock = createVirtualClock();
  const finished: string[] = [];
  const work = async (name: string, durationMs: number) => {
    await new Promise((resolve) => {
      setTimeout(resolve, durationMs);
    });
    finished.push(name);
  };
  clock.at(clock.now() + 10, () => work("first", 20));
  clock.at(clock.now() + 20, () => work("second", 50));

  await vi.advanceTimersByTimeAsync(15);
  const advanced = clock.advance(day).then(() => finished.push("advance"));
  await vi.advanceTimersByTimeAsync(100);
  await advanced;

  expect(finished).toEqual(["first", "second", "advance"]);
});

it("advancing resolves only when the work it triggered has settled", async () => {
  const clock = createVirtualClock();
  onTestFinished(clock.stop);
  const called: string[] = [];
  const states = await startEmbeddedStates({
    clock,
    invoke: async (name) => {
      // Simulates the latency of a function in another process.
      for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate);
      called.push(name);
      return { payload: {} };
    },
  });
  onTestFinished(states.close);
  const sfn = states.clientOf();
  const definition = machine("Rest", {
    Rest: { Type: "Wait", Seconds: 3600, Next: "One" },
    One: invokeState("One", { Next: "Two" }),
    Two: invokeState("Two", { End: true }),
  });
  const created = new CreateStateMachineCommand({ name: "m", definition, roleArn: "role" });
  const { stateMachineArn } = await sfn.send(created);
  for (let run = 0; run < 3; run++) await sfn.send(new StartExecutionCommand({ stateMachineArn }));

  await clock.advance(2 * 3_600_000);

  expect(states.executions().map(({ status }) => status)).toEqual(Array(3).fill("SUCCEEDED"));
  expect(called.toSorted()).toEqual(["One", "One", "One", "Two", "Two", "Two"]);
});

it("a hanging function blocks no other execution and times out", async () => {
  const states = await startEmbeddedStates({
    invoke: (name) => (name === "Hang" ? new Promise(() => undefined) : Promise.resolve({ payload: {} })),
  });
  onTestFinished(states.close);
  const sfn = states.clientOf();
  const begin = async (name: string, definition: string) => {
    const created = new CreateStateMachineCommand({ name, definition, roleArn: "role" });
    const { stateMachineArn } = await sfn.send(created);
    await sfn.send(new StartExecutionCommand({ stateMachineArn }));
  };
  await begin("hanging", machine("Call", { Call: invokeState("Hang", { TimeoutSeconds: 60, End: true }) }));
  await begin("resting", machine("Rest", { Rest: { Type: "Wait", Seconds: 30, End: true } }));

  await states.clock.advance(30_000);
  expect(states.executions().map(({ status }) => status)).toEqual(["RUNNING", "SUCCEEDED"]);

  await states.clock.advance(30_000);
  expect(states.executions().map(({ status }) => status)).toEqual(["FAILED", "SUCCEEDED"]);
  await states.settled();
});

const endlessLoop = machine("One", {
  One: { Type: "Pass", Next: "Two" },
  Two: {
    Type: "Choice",
    Choices: [{ Condition: "{% false %}", Next: "Never" }],
    Default: "One",
  },
  Never: { Type: "Succeed" },
});

it("an endless loop fails with States.Runtime", async () => {
  const run = await runWorkflow(endlessLoop, { input: {} });
  onTestFinished(() => run.close());

  expect(run.ending).toMatchObject({ status: "FAILED", error: "States.Runtime" });
  expect(run.history().length).toBeLessThanOrEqual(25_000);
});

it("a busy execution can be stopped and then does nothing more", async () => {
  const consoleError = vi.spyOn(console, "error");
  onTestFinished(() => {
    consoleError.mockRestore();
  });
  const states = await startEmbeddedStates();
  onTestFinished(states.close);
  const sfn = states.clientOf();
  const created = new CreateStateMachineCommand({
    name: "m",
    definition: endlessLoop,
    roleArn: "r",
  });
  const { stateMachineArn } = await sfn.send(created);
  const { executionArn } = await sfn.send(new StartExecutionCommand({ stateMachineArn }));
  await sfn.send(new StopExecutionCommand({ executionArn }));
  await states.settled();

  expect(states.executions()).toMatchObject([{ status: "ABORTED" }]);
  const back = new GetExecutionHistoryCommand({ executionArn, reverseOrder: true, maxResults: 1 });
  expect((await sfn.send(back)).events).toMatchObject([{ type: "ExecutionAborted" }]);
  expect(consoleError).not.toHaveBeenCalled();
});
