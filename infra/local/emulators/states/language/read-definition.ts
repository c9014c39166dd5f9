import * as z from "zod";
import { ApiError } from "../api/operation.ts";
import type { StateExit, CompiledMachine, MachineState } from "../machine.ts";
import { Definition, type State } from "./definition.ts";
import type { CompileExpression, CompiledExpression } from "./expressions.ts";
import { BadTemplate, compileTemplate } from "./templates.ts";

/** Parses, validates and compiles a state machine definition. Throws InvalidDefinition for anything unsupported. */
export function compileMachineDefinition(text: string, compile: CompileExpression): CompiledMachine {
  const result = Definition.safeParse(parseJson(text));
  if (!result.success) throw invalidDefinition(`SCHEMA_VALIDATION_FAILED: ${z.prettifyError(result.error)}`);
  const definition = result.data;
  checkReachability(definition);
  try {
    return {
      startAt: definition.StartAt,
      timeoutSeconds: definition.TimeoutSeconds,
      states: new Map(
        Object.entries(definition.States).map(([name, state]) => [
          name,
          compileState(state, `/States/${name}`, compile),
        ]),
      ),
    };
  } catch (thrown) {
    if (thrown instanceof BadTemplate) throw invalidDefinition(`INVALID_EXPRESSION: ${thrown.message}`);
    throw thrown;
  }
}

const invalidDefinition = (reason: string) =>
  new ApiError("InvalidDefinition", `Invalid State Machine Definition: '${reason}'`);

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw invalidDefinition("INVALID_JSON_DESCRIPTION: not JSON");
  }
}

function checkReachability({ StartAt, States }: Definition) {
  const reached = new Set<string>();
  const visitState = (name: string, from: string) => {
    const state = Object.hasOwn(States, name) ? States[name] : undefined;
    if (!state) throw invalidDefinition(`MISSING_TRANSITION_TARGET: there is no state "${name}" at ${from}`);
    if (reached.has(name)) return;
    reached.add(name);
    for (const next of successorsOf(state)) visitState(next, `/States/${name}`);
  };
  visitState(StartAt, "/StartAt");

  const unreachable = Object.keys(States).find((name) => !reached.has(name));
  if (unreachable !== undefined) throw invalidDefinition(`UNREACHABLE_STATE: nothing leads to "${unreachable}"`);
}

function successorsOf(state: State): readonly string[] {
  switch (state.Type) {
    case "Succeed":
    case "Fail":
      return [];
    case "Pass":
    case "Wait":
      return toList(state.Next);
    case "Task":
      return [...toList(state.Next), ...state.Catch.map(({ Next }) => Next)];
    case "Choice":
      return [...state.Choices.map(({ Next }) => Next), ...toList(state.Default)];
  }
}

const toList = (name: string | undefined) => (name === undefined ? [] : [name]);

/** Compiles every expression of a state. Throws `BadTemplate` on a syntax error. */
function compileState(state: State, path: string, compile: CompileExpression): MachineState {
  const compileField = (value: unknown, field: string) => compileTemplate(value, `${path}/${field}`, compile);
  const compileOptional = (value: unknown, field: string) =>
    value === undefined ? undefined : compileField(value, field);
  const exit = (from: { Assign?: unknown; Output?: unknown }, prefix = ""): StateExit => ({
    assign: compileOptional(from.Assign, `${prefix}Assign`),
    output: compileOptional(from.Output, `${prefix}Output`),
  });

  switch (state.Type) {
    case "Pass":
      return { type: "Pass", exit: exit(state), next: state.Next };
    case "Succeed":
      return { type: "Succeed", exit: exit(state) };
    case "Fail":
      return {
        type: "Fail",
        error: compileOptional(state.Error, "Error"),
        cause: compileOptional(state.Cause, "Cause"),
      };
    case "Wait":
      return {
        type: "Wait",
        exit: exit(state),
        next: state.Next,
        ...compileWaitTime(state, compileField),
      };
    case "Choice":
      return {
        type: "Choice",
        rules: state.Choices.map((rule, index) => ({
          condition: compileField(rule.Condition, `Choices[${index}]/Condition`),
          exit: exit(rule, `Choices[${index}]/`),
          next: rule.Next,
        })),
        otherwise: state.Default === undefined ? undefined : { exit: exit(state), next: state.Default },
      };
    case "Task":
      return {
        type: "Task",
        exit: exit(state),
        next: state.Next,
        token: state.Resource.endsWith(".waitForTaskToken"),
        functionName: compileField(state.Arguments.FunctionName, "Arguments/FunctionName"),
        payload: compileField(state.Arguments.Payload ?? {}, "Arguments/Payload"),
        timeout: compileOptional(state.TimeoutSeconds, "TimeoutSeconds"),
        heartbeat: compileOptional(state.HeartbeatSeconds, "HeartbeatSeconds"),
        retry: state.Retry,
        catchers: state.Catch.map((catcher, index) => ({
          names: catcher.ErrorEquals,
          exit: exit(catcher, `Catch[${index}]/`),
          next: catcher.Next,
        })),
      };
  }
}

const compileWaitTime = (
  state: { Seconds?: unknown; Timestamp?: unknown },
  compileField: (value: unknown, field: string) => CompiledExpression,
) =>
  state.Seconds === undefined
    ? { timestamp: compileField(state.Timestamp, "Timestamp") }
    : { seconds: compileField(state.Seconds, "Seconds") };
