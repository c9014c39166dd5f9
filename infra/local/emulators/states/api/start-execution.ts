import { randomUUID } from "node:crypto";
import type { DatabaseSync } from "node:sqlite";
import * as z from "zod";
import type { VirtualClock } from "../../../host/clock.ts";
import { inTransaction } from "../../in-transaction.ts";
import type { Engine } from "../engine.ts";
import { exceedsPayloadLimit } from "../language/payload.ts";
import { positionAtEntry } from "../leave-state.ts";
import type { CompiledMachine } from "../machine.ts";
import type { ExecutionStore, HistoryStore, StoredMachine, MachineStore } from "../stores.ts";
import { historyEvents } from "../transition.ts";
import { requireMachine } from "./machine-operations.ts";
import { ApiError, checkName, executionArnOf, defineOperation, toEpochSeconds } from "./operation.ts";

type Deps = {
  readonly database: DatabaseSync;
  readonly machines: MachineStore;
  readonly executions: ExecutionStore;
  readonly history: HistoryStore;
  readonly clock: VirtualClock;
  readonly machineOf: (revision: number) => CompiledMachine;
  readonly engine: Engine;
};

const Request = z.object({
  stateMachineArn: z.string().min(1).max(256),
  name: z.string().optional(),
  input: z.string().default("{}"),
});

/** Implements StartExecution. It is idempotent for the same name and input while the execution runs. */
export const startExecution = (deps: Deps) =>
  defineOperation(Request, ({ stateMachineArn, name = randomUUID(), input }) => {
    const machine = requireMachine(deps.machines, stateMachineArn);
    const arn = executionArnOf(machine.name, checkName(name));
    const parsed = checkInput(input);

    const existing = deps.executions.find(arn);
    if (existing && (existing.status !== "RUNNING" || existing.input !== input)) {
      throw new ApiError("ExecutionAlreadyExists", `Execution Already Exists: '${arn}'`);
    }
    if (existing) return { executionArn: arn, startDate: toEpochSeconds(existing.started) };

    const started = deps.clock.now();
    const id = insertExecution(deps, { machine, arn, name, input, parsed, started });
    deps.engine.resume(deps.executions.get(id));
    return { executionArn: arn, startDate: toEpochSeconds(started) };
  });

type NewExecution = {
  readonly machine: StoredMachine;
  readonly arn: string;
  readonly name: string;
  readonly input: string;
  readonly parsed: unknown;
  readonly started: number;
};

function insertExecution(deps: Deps, { machine, arn, name, input, parsed, started }: NewExecution) {
  const compiled = deps.machineOf(machine.revision);
  const { position, events } = positionAtEntry(compiled, compiled.startAt, parsed, {}, started);
  const allEvents = [historyEvents.started(parsed, machine.role), ...events];
  const limit = compiled.timeoutSeconds;
  const deadline = limit === undefined ? undefined : started + 1000 * limit;
  return inTransaction(deps.database, () => {
    const id = deps.executions.insert({
      arn,
      machine: machine.arn,
      name,
      revision: machine.revision,
      role: machine.role,
      state: position.state,
      input,
      started,
      deadline,
      due: deadline,
      events: allEvents.length,
      position,
    });
    deps.history.append(id, 0, started, allEvents);
    return id;
  });
}

function checkInput(input: string): unknown {
  if (exceedsPayloadLimit(input)) {
    throw new ApiError("ValidationException", "input must not be larger than 262144 bytes");
  }
  try {
    return JSON.parse(input);
  } catch {
    throw new ApiError("InvalidExecutionInput", "Invalid State Machine Execution Input");
  }
}
