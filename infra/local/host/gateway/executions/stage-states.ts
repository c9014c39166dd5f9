import { stateMachines } from "#workflows/definitions.ts";
import type { ExecutionInfo } from "../../../emulators/states/api/states-service.ts";
import { Definition } from "../../../emulators/states/language/definition.ts";
import { machineName } from "../../local-config.ts";

const { States } = Definition.parse(JSON.parse(stateMachines.nomination.source));

/** Returns `Open stage` for the state of any stage, as earlier definitions name it. Other names stay. */
export function toStepName(name: string): string {
  const state = States[name];
  return state?.Type === "Task" && state.Arguments.FunctionName === "${OpenStageArn}" ? "Open stage" : name;
}

/** Programs expect `Open stage` in `currentState`, so the stage's own state goes into `stageState`. */
export function toExecutionJson(execution: ExecutionInfo): ExecutionInfo & { readonly stageState?: string } {
  const { machine, currentState } = execution;
  const step = machine === machineName("nomination") ? toStepName(currentState) : currentState;
  return step === currentState ? execution : { ...execution, currentState: step, stageState: currentState };
}
