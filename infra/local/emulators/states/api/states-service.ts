import type { VirtualClock } from "../../../host/clock.ts";
import { createCheckpointWriter } from "../checkpoints.ts";
import { startEngine } from "../engine.ts";
import type { Execution } from "../execution.ts";
import type { InvokeTask } from "../invoke.ts";
import { createExpressionCompiler } from "../language/expressions.ts";
import { compileMachineDefinition } from "../language/read-definition.ts";
import type { CompiledMachine } from "../machine.ts";
import { createExecutionStore, createHistoryStore, createMachineStore, openStatesDatabase } from "../stores.ts";
import { executionOperations } from "./execution-operations.ts";
import { machineOperations } from "./machine-operations.ts";
import { ApiError, type StatesOperation } from "./operation.ts";
import { startExecution } from "./start-execution.ts";
import { taskOperations } from "./task-operations.ts";

type StatesServiceOptions = {
  readonly file: string;
  readonly syncsCommits?: boolean;
  readonly clock: VirtualClock;
  readonly invoke: InvokeTask;
  readonly onFailed?: (execution: Execution) => void;
};

/** An execution as the host lists it, running or finished. */
export type ExecutionInfo = {
  readonly machine: string;
  readonly name: string;
  readonly status: string;
  readonly currentState: string;
};

/** The Step Functions emulator without HTTP: operations by their AWS names, stored in one SQLite file. */
export type StatesService = {
  readonly call: (operation: string, request: unknown) => ReturnType<StatesOperation>;
  readonly executions: () => readonly ExecutionInfo[];
  readonly settled: () => Promise<void>;
  readonly close: () => Promise<void>;
};

/** Opens the SQLite file (or `:memory:`) and resumes the executions that were running. */
export function openStatesService({
  file,
  syncsCommits,
  clock,
  invoke,
  onFailed,
}: StatesServiceOptions): StatesService {
  const database = openStatesDatabase(file, syncsCommits);
  const machines = createMachineStore(database);
  const executions = createExecutionStore(database);
  const history = createHistoryStore(database);
  const compile = createExpressionCompiler(clock.now);
  const compileDefinition = (definition: string) => compileMachineDefinition(definition, compile);
  const compiled = new Map<number, CompiledMachine>();
  const machineOf = (revision: number) =>
    compiled.getOrInsertComputed(revision, () => compileDefinition(machines.definitionOf(revision)));
  const checkpoint = createCheckpointWriter({ database, executions, history });
  const engine = startEngine({ executions, checkpoint, machineOf, clock, invoke, onFailed });

  const deps = {
    database,
    machines,
    executions,
    history,
    clock,
    machineOf,
    engine,
    compileDefinition,
  };
  const operations = new Map<string, StatesOperation>(
    Object.entries({
      ...machineOperations(deps),
      ...executionOperations(deps),
      ...taskOperations(deps),
      StartExecution: startExecution(deps),
    }),
  );

  return {
    call: (name, request) => {
      const run = operations.get(name);
      if (!run) throw new ApiError("UnknownOperationException", `no operation '${name}'`);
      return run(request);
    },
    executions: () =>
      executions.list().map(({ machine, name, status, state }) => ({
        machine: machine.slice(machine.lastIndexOf(":") + 1),
        name,
        status,
        currentState: state,
      })),
    settled: engine.settled,
    close: async () => {
      await engine.close();
      database.close();
    },
  };
}
