import {
  CreateStateMachineCommand,
  DescribeExecutionCommand,
  GetExecutionHistoryCommand,
  ListExecutionsCommand,
  SendTaskHeartbeatCommand,
  SendTaskSuccessCommand,
  StartExecutionCommand,
  StopExecutionCommand,
  UpdateStateMachineCommand,
} from "@aws-sdk/client-sfn";
import { expect, it, onTestFinished } from "vitest";
import type { FunctionSpec, Grants } from "#functions/manifest.ts";
import { createAccess, operator } from "#infra/local/access.ts";
import type { UnknownCallers } from "#infra/local/emulators/states/start-states.ts";
import { machineArn, machineName } from "#infra/local/host/local-config.ts";
import { startEmbeddedStates } from "#test/support/embedded-states.ts";
import { finalState } from "./cases/case.ts";

const functionWithGrants = (machines: Grants["machines"]): FunctionSpec => ({
  entry: "functions/any.ts",
  on: "task",
  env: [],
  grants: machines ? { machines } : {},
});
const functions = {
  Starter: functionWithGrants(["start nomination"]),
  Resumer: functionWithGrants(["resume"]),
  Describer: functionWithGrants(["describe"]),
  Nobody: functionWithGrants(undefined),
};
const access = createAccess("secret", functions);
const base = "arn:aws:states:ap-southeast-1:000000000000";

const open = async (unknownCallers: UnknownCallers = "own-machines") => {
  const states = await startEmbeddedStates({ access, unknownCallers });
  onTestFinished(states.close);
  const all = states.clientOf(access.credentialsFor(operator));
  const definition = JSON.stringify({
    QueryLanguage: "JSONata",
    StartAt: "A",
    States: { A: finalState(1) },
  });
  for (const name of ["nomination", "session"].map(machineName)) {
    await all.send(new CreateStateMachineCommand({ name, definition, roleArn: "role" }));
  }
  return states;
};

type Client = ReturnType<Awaited<ReturnType<typeof open>>["clientOf"]>;
const taskToken = "unknown";
const start = (machine: string) => (sfn: Client) =>
  sfn.send(new StartExecutionCommand({ stateMachineArn: machineArn(machine) }));
const executionArn = `${base}:execution:${machineName("nomination")}:none`;
const actions = {
  "start nomination": start("nomination"),
  "start session": start("session"),
  answer: (sfn: Client) => sfn.send(new SendTaskSuccessCommand({ taskToken, output: "1" })),
  beat: (sfn: Client) => sfn.send(new SendTaskHeartbeatCommand({ taskToken })),
  describe: (sfn: Client) => sfn.send(new DescribeExecutionCommand({ executionArn })),
  stop: (sfn: Client) => sfn.send(new StopExecutionCommand({ executionArn })),
};

const nameOf = (thrown: unknown) => (thrown instanceof Error ? thrown.name : "");

it.each([
  ["Starter", ["start nomination"]],
  ["Resumer", ["answer", "beat"]],
  ["Describer", ["describe"]],
  ["Nobody", []],
  [operator, Object.keys(actions)],
])("%s may do exactly what its grants allow", async (name, allowed) => {
  const states = await open();
  const sfn = states.clientOf(access.credentialsFor(name));

  const permitted: string[] = [];
  for (const [action, act] of Object.entries(actions)) {
    const answer = await act(sfn).then(() => "", nameOf);
    if (answer !== "AccessDeniedException") permitted.push(action);
  }

  expect(permitted).toEqual(allowed);
});

it.each([
  ["refused", []],
  ["own-machines", ["answer", "beat", "create its own"]],
  ["read-executions", ["answer", "beat", "describe", "list", "history", "create its own"]],
] as const)("with the rule %s, an unknown caller may only %j", async (rule, allowed) => {
  const states = await open(rule);
  const sfn = states.clientOf({ accessKeyId: "any", secretAccessKey: "any" });
  const stateMachineArn = machineArn("nomination");
  const tried = {
    ...actions,
    list: () => sfn.send(new ListExecutionsCommand({ stateMachineArn })),
    history: () => sfn.send(new GetExecutionHistoryCommand({ executionArn })),
    update: () => sfn.send(new UpdateStateMachineCommand({ stateMachineArn, roleArn: "other" })),
    "create its own": () => sfn.send(new CreateStateMachineCommand({ name: "own", definition: "{}", roleArn: "role" })),
  };

  const permitted: string[] = [];
  for (const [action, act] of Object.entries(tried))
    if ((await act(sfn).then(() => "", nameOf)) !== "AccessDeniedException") permitted.push(action);

  expect(permitted).toEqual(allowed);
});

it("judges an unknown caller by the execution that it names, even beside a machine of its own", async () => {
  const states = await open();
  const response = await fetch(states.url, {
    method: "POST",
    headers: { "x-amz-target": "AWSStepFunctions.StopExecution", authorization: "AWS4-HMAC-SHA256 Credential=any/" },
    body: JSON.stringify({ executionArn, stateMachineArn: `${base}:stateMachine:own` }),
  });
  expect(await response.json()).toMatchObject({ __type: "AccessDeniedException" });
});

it("denies an unknown access key and an unsigned request", async () => {
  const states = await open();
  const stranger = states.clientOf({ accessKeyId: "LOCALSTRANGER", secretAccessKey: "x" });

  await expect(start("nomination")(stranger)).rejects.toMatchObject({
    name: "AccessDeniedException",
    message: "An unknown access key is not authorized to perform: states:StartExecution",
    $metadata: { httpStatusCode: 400 },
  });
  const unsigned = await fetch(states.url, {
    method: "POST",
    headers: { "x-amz-target": "AWSStepFunctions.ListStateMachines" },
    body: "{}",
  });
  expect(await unsigned.json()).toMatchObject({ __type: "AccessDeniedException" });
});

it("lets an unknown caller run its own state machines but not touch the product's", async () => {
  const states = await open();
  const stranger = states.clientOf({ accessKeyId: "x", secretAccessKey: "x" });
  const definition = JSON.stringify({
    QueryLanguage: "JSONata",
    StartAt: "Done",
    States: { Done: { Type: "Succeed" } },
  });
  const create = (name: string) =>
    stranger.send(new CreateStateMachineCommand({ name, definition, roleArn: "arn:aws:iam::0:role/x" }));

  const { stateMachineArn } = await create("their-own");
  const { executionArn } = await stranger.send(new StartExecutionCommand({ stateMachineArn }));
  await states.settled();
  await expect(stranger.send(new DescribeExecutionCommand({ executionArn }))).resolves.toMatchObject({
    status: "SUCCEEDED",
  });

  await expect(create(machineName("nomination"))).rejects.toMatchObject({ name: "AccessDeniedException" });
});
