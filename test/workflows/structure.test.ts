import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import jsonata from "jsonata";
import { describe, expect, it } from "vitest";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import * as errors from "#functions/platform/pure/errors.ts";
import { type MachineName, stateMachines } from "#workflows/definitions.ts";

const root = new URL("../../", import.meta.url);

type Verdict = { readonly isValid: boolean; readonly errorsText: () => string };
// The package has no type declarations.
const aslValidator = createRequire(import.meta.url)("asl-validator") as (asl: unknown, options?: object) => Verdict;

const standardRetry = [
  {
    ErrorEquals: [
      "Lambda.ServiceException",
      "Lambda.AWSLambdaException",
      "Lambda.SdkClientException",
      "Lambda.ClientExecutionTimeoutException",
      "Lambda.ResourceConflictException",
      "Lambda.TooManyRequestsException",
      "Lambda.Unknown",
      "Sandbox.Timedout",
      "Unavailable",
      "StaleWrite",
    ],
    IntervalSeconds: 2,
    BackoffRate: 2,
    MaxDelaySeconds: 300,
    MaxAttempts: 100,
    JitterStrategy: "FULL",
  },
];

/** A state as written in the definition file. */
type WrittenState = {
  readonly Type: string;
  readonly Resource?: string;
  readonly Arguments?: { readonly FunctionName?: string };
  readonly TimeoutSeconds?: unknown;
  readonly Retry?: readonly { readonly ErrorEquals: readonly string[] }[];
  readonly Catch?: readonly { readonly ErrorEquals: readonly string[]; readonly Next: string }[];
  readonly Choices?: readonly { readonly Next: string }[];
  readonly Default?: string;
  readonly Next?: string;
  readonly End?: boolean;
  readonly Assign?: Readonly<Record<string, unknown>>;
};

/** A state machine as written in its definition file. */
type WrittenMachine = {
  readonly QueryLanguage?: string;
  readonly StartAt: string;
  readonly States: Readonly<Record<string, WrittenState>>;
};

const machineFiles = (Object.keys(stateMachines) as MachineName[]).map((name) => ({
  name,
  tasks: stateMachines[name].tasks,
  source: stateMachines[name].source,
  machine: JSON.parse(stateMachines[name].source) as WrittenMachine,
}));

/** Every state of every machine. */
const writtenStates = machineFiles.flatMap(({ name, machine }) =>
  Object.entries(machine.States).map(([state, written]) => ({ machine: name, state, written })),
);

/** Returns the states that a state can transition to. */
const nextStates = ({ Next, Default, Choices = [], Catch = [] }: WrittenState): string[] =>
  [Next, Default, ...Choices.map((one) => one.Next), ...Catch.map((one) => one.Next)].flatMap((target) => target ?? []);

/** Returns every JSONata expression (`{% … %}`) nested in a value. */
const expressionsIn = (value: unknown): string[] => {
  if (typeof value === "string") {
    const expression = /^\{%([\s\S]*)%\}$/u.exec(value)?.[1];
    return expression === undefined ? [] : [expression.trim()];
  }
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(expressionsIn) : [];
};

const waits = writtenStates.filter(({ written }) => written.Resource?.endsWith("waitForTaskToken"));
const tasks = writtenStates.filter(({ written }) => written.Type === "Task");

/**
 * Converts a task name (`OpenStage`) to its state name (`Open stage`) and file name (`open-stage`).
 */
const namesOfTask = (task: string) => {
  const words = task.split(/(?=[A-Z])/u).map((word) => word.toLowerCase());
  const [first = "", ...rest] = words;
  const capital = first.charAt(0).toUpperCase() + first.slice(1);
  return { state: [capital, ...rest].join(" "), file: words.join("-") };
};

describe.each(machineFiles)("the $name machine", ({ name: machineName, machine, source, tasks: named }) => {
  it("declares JSONata and has no other top-level fields than the expected ones", () => {
    expect(machine.QueryLanguage).toBe("JSONata");
    expect(Object.keys(machine).sort()).toEqual(["Comment", "QueryLanguage", "StartAt", "States"]);
  });

  it("passes an independent ASL validator", () => {
    // The validator accepts ARNs but not their placeholders.
    const definition: unknown = JSON.parse(
      source.replaceAll(/\$\{(\w+)Arn\}/gu, "arn:aws:lambda:ap-southeast-1:123456789012:function:$1"),
    );
    const { isValid, errorsText } = aslValidator(definition);
    expect(errorsText()).toBe("");
    expect(isValid).toBe(true);
  });

  it("passes that validator as its file stands", () => {
    const file = readFileSync(new URL(`workflows/${machineName}.asl.json`, root), "utf8");
    const { isValid, errorsText } = aslValidator(JSON.parse(file), { checkArn: true, checkPaths: true });
    expect(errorsText()).toBe("");
    expect(isValid).toBe(true);
  });

  it("transitions only to existing states and reaches every state", () => {
    const reached = new Set([machine.StartAt]);
    for (const state of reached) {
      const written = machine.States[state];
      expect(written, `${state} is gone to and is not there`).toBeDefined();
      for (const target of written ? nextStates(written) : []) reached.add(target);
    }
    expect([...reached].sort()).toEqual(Object.keys(machine.States).sort());
  });

  it("can end from every state", () => {
    const ends = new Set<string>();
    const states = Object.entries(machine.States);
    const finishing = () =>
      states.find(
        ([name, written]) =>
          !ends.has(name) &&
          (written.End === true ||
            ["Succeed", "Fail"].includes(written.Type) ||
            nextStates(written).some((target) => ends.has(target))),
      );
    for (let found = finishing(); found; found = finishing()) ends.add(found[0]);
    expect([...ends].sort()).toEqual(Object.keys(machine.States).sort());
  });

  it("calls exactly the tasks that its definition lists, each by its own placeholder", () => {
    const placeholders = [...source.matchAll(/\$\{(\w+)\}/gu)].map(([, name]) => name);
    // Each named stage has its own state that opens it.
    const once = placeholders.filter((name, index) => name !== "OpenStageArn" || placeholders.indexOf(name) === index);
    expect(once.sort()).toEqual(named.map((task) => `${task}Arn`).sort());
  });

  it("reads only variables that it assigns", () => {
    const assigned = Object.values(machine.States).flatMap(({ Assign = {} }) => Object.keys(Assign));
    const read = expressionsIn(machine).flatMap((expression) =>
      [...expression.matchAll(/\$([a-zA-Z]\w*)(?!\w*\()/gu)].map(([, name]) => name),
    );
    expect([...new Set(read)].filter((name) => name !== "states").sort()).toEqual([...new Set(assigned)].sort());
  });
});

describe("a wait for a task token", () => {
  it("exists in every machine", () => {
    expect(new Set(waits.map(({ machine }) => machine)).size).toBe(machineFiles.length);
  });

  it.each(waits)("has a timeout and catches it: $state", ({ written }) => {
    expect(written.TimeoutSeconds).toMatch(/^\{% .+ %\}$/u);
    const caught = (written.Catch ?? []).map(({ ErrorEquals }) => ErrorEquals);
    expect(caught).toContainEqual(["States.Timeout"]);
  });

  it.each(waits)("passes its token to the Lambda: $state", ({ written }) => {
    expect(expressionsIn(written.Arguments)).toContain("$states.context.Task.Token");
  });
});

describe("a nomination's stages", () => {
  const stages = waits.filter(({ written }) => written.Arguments?.FunctionName === "${OpenStageArn}");

  it("escalate at a timeout, so that silence never leads to the next stage", () => {
    expect(stages.map(({ written }) => written.Catch)).toMatchObject(stages.map(() => [{ Next: "Escalate stage" }]));
  });

  it("wait alike", () => {
    const bodies = stages.map(({ written }) =>
      JSON.stringify({ ...written, Comment: undefined }).replaceAll(`"Next":"${written.Next}"`, ""),
    );
    expect(bodies).toHaveLength(6);
    expect([...new Set(bodies)]).toEqual([bodies[0]]);
  });
});

describe("a task", () => {
  it.each(tasks)("invokes Lambda with exactly the standard retry policy: $state", ({ written }) => {
    expect(written.Resource).toMatch(/^arn:aws:states:::lambda:invoke(\.waitForTaskToken)?$/u);
    expect(written.Retry).toEqual(standardRetry);
  });

  it.each(tasks)("has matching state, function and file names: $state", ({ state, written }) => {
    const task = /^\$\{(\w+)Arn\}$/u.exec(written.Arguments?.FunctionName ?? "")?.[1] ?? "";
    const spec = (manifest as Readonly<Record<string, FunctionSpec>>)[task];
    const { state: stateName, file } = namesOfTask(task);
    // The stages share one step, and each has its own name.
    if (task !== "OpenStage") expect(state).toBe(stateName);
    expect(spec?.entry).toMatch(new RegExp(`/${file}\\.handler\\.ts$`, "u"));
    const entry = new URL(spec?.entry ?? "", root);
    expect(existsSync(entry), `${spec?.entry ?? task} is not there`).toBe(true);
    expect(readFileSync(entry, "utf8")).toContain(`name: "${file}"`);
  });

  it("of the manifest belongs to exactly one machine", () => {
    const inManifest = Object.entries<FunctionSpec>(manifest)
      .filter(([, { on }]) => on === "task")
      .map(([name]) => name);
    const inMachines = Object.values(stateMachines).flatMap((machine): string[] => [...machine.tasks]);
    expect(inMachines.sort()).toEqual(inManifest.sort());
  });
});

describe("every state", () => {
  it.each(writtenStates)("compiles as JSONata: $machine, $state", ({ written }) => {
    for (const expression of expressionsIn(written)) {
      expect(() => jsonata(expression), expression).not.toThrow();
    }
  });

  it.each(writtenStates)("names only errors that the product or AWS throws: $machine, $state", ({ written }) => {
    const names = [...(written.Retry ?? []), ...(written.Catch ?? [])].flatMap(({ ErrorEquals }) => ErrorEquals);
    const foreign = names.filter((name) => !/^(States|Lambda|Sandbox)\./u.test(name));
    expect(Object.keys(errors)).toEqual(expect.arrayContaining(foreign));
  });
});
