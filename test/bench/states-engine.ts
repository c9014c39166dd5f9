import { join } from "node:path";
import { CreateStateMachineCommand, StartExecutionCommand } from "@aws-sdk/client-sfn";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { startEmbeddedStates } from "#test/support/embedded-states.ts";
import type { Figure } from "./support/figure.ts";
import { median } from "./support/percentile.ts";

const subject = "states engine";
const length = 50;
const executions = 20;
const rounds = 5;

const pass = { Type: "Pass", Assign: { count: "{% $count + 1 %}" } };
const task = {
  Type: "Task",
  Resource: "arn:aws:states:::lambda:invoke",
  Arguments: { FunctionName: "arn:aws:lambda:local:000000000000:function:F", Payload: {} },
};

/**
 * Measures the Step Functions emulator's persisted transitions per second across concurrent
 * executions.
 */
export const measureStatesEngine = async (): Promise<Figure[]> => {
  const [passing, calling] = [await transitionsPerSecond(pass), await transitionsPerSecond(task)];
  const figure = { subject, unit: "per second" } as const;
  return [
    { ...figure, figure: "transitions, states that pass", value: passing },
    {
      ...figure,
      figure: "transitions, tasks that answer at once",
      isHeadline: true,
      value: calling,
    },
  ];
};

const transitionsPerSecond = async (state: object): Promise<number> => {
  await using folder = await createTempFolder();
  const states = await startEmbeddedStates({ file: join(folder.path, "states.sqlite") });
  try {
    const sfn = states.clientOf();
    const definition = chainOf(state);
    const made = await sfn.send(new CreateStateMachineCommand({ name: "chain", definition, roleArn: "role" }));
    const { stateMachineArn } = made;
    const rates: number[] = [];
    for (let round = 0; round <= rounds; round += 1) {
      const begun = performance.now();
      const names = Array.from({ length: executions }, (_, at) => `run-${round}-${at}`);
      await Promise.all(names.map((name) => sfn.send(new StartExecutionCommand({ stateMachineArn, name }))));
      await states.settled();
      const seconds = (performance.now() - begun) / 1000;
      if (round > 0) rates.push((executions * length) / seconds);
    }
    if (states.executions().some(({ status }) => status !== "SUCCEEDED")) {
      throw new Error("an execution of the chain did not succeed");
    }
    return median(rates);
  } finally {
    await states.close();
  }
};

const chainOf = (state: object): string => {
  const links = Array.from({ length: length - 1 }, (_, at) => [
    `link ${at}`,
    { ...state, ...(at < length - 2 ? { Next: `link ${at + 1}` } : { End: true }) },
  ]);
  const start = { Type: "Pass", Assign: { count: 0 }, Next: "link 0" };
  const States: object = { start, ...Object.fromEntries(links) };
  return JSON.stringify({ QueryLanguage: "JSONata", StartAt: "start", States });
};
