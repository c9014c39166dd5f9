// @module-tag premerge

import { expect, it, onTestFinished, vi } from "vitest";
import { reportFailure, reportHandledError } from "#functions/platform/report-failure.ts";
import { createAwsCaller } from "#infra/local/aws-call.ts";
import type { Figure } from "#infra/local/host/monitoring/figures.ts";
import { createHostMonitor } from "#infra/local/host/monitoring/host-monitor.ts";
import { monitors } from "#infra/monitors.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { startTestHost } from "./test-host.ts";

const named = (figures: readonly Figure[], name: string) => figures.find((figure) => figure.name === name);
const minute = 60_000;

it("shows a 5xx response as an alarm on /_local until its period has passed", async () => {
  await using host = await startTestHost();
  const read = async () => (await (await fetch(`${host.url}/_local/metrics`)).json()) as Figure[];
  expect((await read()).map(({ name }) => name)).toEqual(monitors.map(({ name }) => name));
  expect((await read()).filter(({ state }) => state === "ALARM")).toEqual([]);

  await fetch(`${host.url}/echo/1`);
  await fetch(`${host.url}/echo/1?answer=throw`);
  const figures = await read();
  expect(named(figures, "Requests")?.value).toBe(2);
  for (const name of ["ServerErrors", "Errors"])
    expect(named(figures, name)).toMatchObject({ value: 1, state: "ALARM" });
  const page = await (await fetch(`${host.url}/_local`)).text();
  expect(page).toContain("Đang có 2 báo động.");
  for (const { label } of monitors) expect(page).toContain(label);

  await host.clock.advance(7 * minute);
  expect(named(await read(), "ServerErrors")).toMatchObject({
    value: 0,
    state: "OK",
    lastAlarmAt: expect.any(String) as string,
  });
});

it("counts a failed execution and names it", async () => {
  const printed = vi.spyOn(console, "error").mockImplementation(() => undefined);
  onTestFinished(() => {
    printed.mockRestore();
  });
  await using host = await startTestHost();
  const service = { url: host.endpoints.states, name: "states", target: "AWSStepFunctions" };
  const call = createAwsCaller(service, host.access);
  const { stateMachineArn } = (await call("CreateStateMachine", {
    name: "doomed",
    roleArn: "arn:aws:iam::000000000000:role/any",
    definition: JSON.stringify({
      QueryLanguage: "JSONata",
      StartAt: "Break",
      States: { Break: { Type: "Fail", Error: "Broken" } },
    }),
  })) as { stateMachineArn: string };
  await call("StartExecution", { stateMachineArn, name: "d-1", input: "{}" });
  await host.settled();
  expect(named(host.figures(), "WorkflowFailures")).toMatchObject({ value: 1, state: "ALARM" });
  expect(printed.mock.calls.join()).toContain('doomed:d-1 ended FAILED in state "Break": Broken');
});

it("reads the metrics that functions publish", () => {
  const lines = captureLog();
  reportFailure(new Error("broken"), { metric: "MailFailures", operation: "Test" });
  reportFailure(new Error("broken"), { metric: "ResumeFailures", operation: "Test" });
  reportHandledError(new Error("unreadable"), "Test");
  const monitor = createHostMonitor(() => 0);
  const log = monitor.watchLog({
    write: () => undefined,
    flush: () => undefined,
    close: () => undefined,
  });
  for (const line of lines) log.write({ text: JSON.stringify(line) });
  const figures = monitor.figures();
  expect(named(figures, "BackgroundFailures")).toMatchObject({ value: 2, state: "ALARM" });
  expect(named(figures, "SweepFailures")).toMatchObject({ value: 0, state: "OK" });
  expect(named(figures, "HandledErrors")?.value).toBe(1);
});

it("raises an alarm when the sweep misses two runs", async () => {
  let now = 0;
  const monitor = createHostMonitor(() => now);
  const state = () => named(monitor.figures(), "SweepDeadlinesNotRun")?.state;
  now = 119 * minute;
  expect(state()).toBe("OK");
  now = 121 * minute;
  expect(state()).toBe("ALARM");
  const invoke = monitor.watchInvocations(() => Promise.resolve({ outcome: "answered", payload: "" }));
  await invoke("SweepDeadlines", "{}");
  expect(state()).toBe("OK");
});
