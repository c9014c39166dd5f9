// @module-tag premerge

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { createAwsCaller } from "#infra/local/aws-call.ts";
import type { Host } from "#infra/local/host/host.ts";
import { createTempFolder, startTestHost } from "./test-host.ts";

const hour = 3_600_000;

const statesOf = (host: Host) =>
  createAwsCaller({ url: host.endpoints.states, name: "states", target: "AWSStepFunctions" }, host.access);

/** Creates a state machine with one task that invokes a function. Returns its ARN. */
const createMachine = async (host: Host, name: string, functionName: string, overrides: object = {}) => {
  const definition = {
    QueryLanguage: "JSONata",
    StartAt: "Only",
    States: {
      Only: {
        Type: "Task",
        Resource: "arn:aws:states:::lambda:invoke",
        Arguments: { FunctionName: functionName, Payload: "{% $states.input %}" },
        Output: "{% $states.result.Payload %}",
        End: true,
        ...overrides,
      },
    },
  };
  const made = await statesOf(host)("CreateStateMachine", {
    name,
    roleArn: "arn:aws:iam::000000000000:role/any",
    definition: JSON.stringify(definition),
  });
  return made["stateMachineArn"];
};

const runExecution = async (host: Host, stateMachineArn: unknown, input: object) => {
  const states = statesOf(host);
  const started = await states("StartExecution", { stateMachineArn, input: JSON.stringify(input) });
  await host.settled();
  return states("DescribeExecution", { executionArn: started["executionArn"] });
};

it("registers the product's state machines", async () => {
  await using host = await startTestHost();
  const states = statesOf(host);
  const arn = "arn:aws:states:ap-southeast-1:000000000000:stateMachine:suy-ton-session";
  await expect(states("StartExecution", { stateMachineArn: arn, name: "one", input: "{}" })).resolves.toHaveProperty(
    "executionArn",
  );
  expect(host.executions()).toMatchObject([{ machine: "suy-ton-session", name: "one" }]);
});

it("invokes functions for tasks and passes on their results and errors", async () => {
  await using host = await startTestHost();
  const arn = await createMachine(host, "printing", "Misbehave");
  expect(await runExecution(host, arn, { way: "print" })).toMatchObject({
    status: "SUCCEEDED",
    output: '"printed"',
  });
  expect(await runExecution(host, arn, { way: "throw" })).toMatchObject({
    status: "FAILED",
    error: "Unavailable",
  });
});

it("forwards unknown functions to a configured Lambda endpoint", async () => {
  const lambda = createServer((request, response) => {
    void text(request).then((body) => {
      response.end(JSON.stringify({ path: request.url, body }));
    });
  }).listen(0, "127.0.0.1");
  await once(lambda, "listening");
  const url = `http://127.0.0.1:${String((lambda.address() as AddressInfo).port)}`;
  await using host = await startTestHost({ env: { AWS_ENDPOINT_URL_LAMBDA: url } });
  const ran = await runExecution(host, await createMachine(host, "elsewhere", "NotOurs"), { x: 1 });
  lambda.close();
  expect(JSON.parse(String(ran["output"]))).toEqual({
    path: "/2015-03-31/functions/NotOurs/invocations",
    body: '{"x":1}',
  });
});

it("runs scheduled functions once per period, across restarts", async () => {
  await using folder = await createTempFolder();
  const clockStart = Date.UTC(2026, 9, 12, 0, 30);
  const first = await startTestHost({ dataDir: folder.path, clockStart });
  await first.clock.advance(2 * hour);
  await first.close();
  await using second = await startTestHost({ dataDir: folder.path, clockStart: 0 });
  expect(second.clock.now() - clockStart).toBeGreaterThanOrEqual(2 * hour);
  expect(second.clock.now() - clockStart).toBeLessThan(2.4 * hour);
  await second.clock.advance(3 * hour);
  expect(await second.invoke("CountHours", {})).toBe(2 + 3 + 1);
});

it("runs scheduled functions once a day and at the end when the clock jumps by days", async () => {
  await using host = await startTestHost({ clockStart: Date.UTC(2026, 9, 12, 0, 30) });
  await host.clock.advance(60 * hour);
  // At 01:00, at two midnights, and half an hour before the end.
  expect(await host.invoke("CountHours", {})).toBe(1 + 2 + 1 + 1);
});

it("leaves out the daily runs of a jump that is known to be idle", async () => {
  await using host = await startTestHost({ clockStart: Date.UTC(2026, 9, 12, 0, 30) });
  await host.clock.advance(60 * hour, { isIdle: true });
  // At 01:00, half an hour before the end, and this invocation.
  expect(await host.invoke("CountHours", {})).toBe(3);
});

it("uses a configured external service instead of its own", async () => {
  await using lender = await startTestHost();
  const env = { AWS_ENDPOINT_URL_KMS: lender.endpoints.kms };
  await using host = await startTestHost({ env });
  expect(host.endpoints.kms).toBe(lender.endpoints.kms);
  expect(host.endpoints.s3).not.toBe(lender.endpoints.s3);
});

it("names an external service that is unreachable", async () => {
  const env = { AWS_ENDPOINT_URL_SFN: "http://127.0.0.1:1" };
  await expect(startTestHost({ env })).rejects.toThrow("cannot reach states at http://127.0.0.1:1");
});

it("picks other ports when the previous ones are taken", async () => {
  await using folder = await createTempFolder();
  const before = await startTestHost({ dataDir: folder.path });
  await before.close();
  const urls = [before.url, ...Object.values(before.endpoints)];
  const others = urls.map((url) => createServer().listen(new URL(url).port));
  await Promise.all(others.map((other) => once(other, "listening")));

  await using host = await startTestHost({ dataDir: folder.path });
  others.forEach((other) => other.close());
  for (const url of [host.url, ...Object.values(host.endpoints)]) expect(urls).not.toContain(url);
  expect(await host.invoke("KeepOne", { act: "write" })).toBeTruthy();
});
