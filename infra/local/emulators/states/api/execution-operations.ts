import * as z from "zod";
import type { VirtualClock } from "../../../host/clock.ts";
import type { Engine } from "../engine.ts";
import { type Execution, type ExecutionSummary, ExecutionStatus } from "../execution.ts";
import { stopTransition } from "../external-transitions.ts";
import { fromJson } from "../language/payload.ts";
import type { ExecutionStore, HistoryStore, StoredEvent, MachineStore } from "../stores.ts";
import { requireMachine } from "./machine-operations.ts";
import {
  ApiError,
  checkExecutionArn,
  defineOperation,
  paginate,
  pageSize,
  pagingFields,
  toEpochSeconds,
  decodeCursor,
} from "./operation.ts";

type Deps = {
  readonly machines: MachineStore;
  readonly executions: ExecutionStore;
  readonly history: HistoryStore;
  readonly clock: VirtualClock;
  readonly engine: Engine;
};

const executionArn = z.string().min(1).max(256);

/** Implements the operations that read or stop an execution. */
export const executionOperations = (deps: Deps) => ({
  DescribeExecution: defineOperation(z.object({ executionArn }), (request) => {
    const execution = requireExecution(deps.executions, request.executionArn);
    const { input, output, error, cause } = execution;
    return {
      ...summary(execution),
      input,
      inputDetails: { included: true },
      ...(output !== undefined && { output, outputDetails: { included: true } }),
      error,
      cause,
    };
  }),

  DescribeStateMachineForExecution: defineOperation(z.object({ executionArn }), (request) => {
    const { machine, revision, role } = requireExecution(deps.executions, request.executionArn);
    const { name, created } = requireMachine(deps.machines, machine);
    const definition = deps.machines.definitionOf(revision);
    return { stateMachineArn: machine, name, definition, roleArn: role, updateDate: toEpochSeconds(created) };
  }),

  ListExecutions: defineOperation(
    z.object({
      stateMachineArn: z.string().min(1).max(256),
      statusFilter: ExecutionStatus.optional(),
      ...pagingFields,
    }),
    (request) => {
      const { arn } = requireMachine(deps.machines, request.stateMachineArn);
      const size = pageSize(request);
      const before = decodeCursor(request, z.int(), Number.MAX_SAFE_INTEGER);
      const status = request.statusFilter;
      const rows = deps.executions.page({ machine: arn, status, before, size: size + 1 });
      const { items, next } = paginate(rows, size, ({ id }) => id);
      return { executions: items.map(summary), ...next };
    },
  ),

  GetExecutionHistory: defineOperation(
    z.object({
      executionArn,
      reverseOrder: z.boolean().default(false),
      includeExecutionData: z.boolean().default(true),
      ...pagingFields,
    }),
    (request) => {
      const { id, events } = requireExecution(deps.executions, request.executionArn);
      const { reverseOrder: backwards, includeExecutionData } = request;
      const size = pageSize(request);
      const from = decodeCursor(request, z.int(), backwards ? events : 1);
      const rows = deps.history.page({ execution: id, from, size: size + 1, backwards });
      const { items, next } = paginate(rows, size, (last) => last.id + (backwards ? -1 : 1));
      return { events: items.map((event) => toApiEvent(event, includeExecutionData)), ...next };
    },
  ),

  StopExecution: defineOperation(
    z.object({
      executionArn,
      error: z.string().max(256).optional(),
      cause: z.string().max(32_768).optional(),
    }),
    ({ executionArn: arn, error, cause }) => {
      const execution = requireExecution(deps.executions, arn);
      const at = execution.stopped ?? deps.clock.now();
      if (execution.status === "RUNNING") {
        deps.engine.applyTransition(execution, stopTransition("ABORTED", { error, cause }));
      }
      return { stopDate: toEpochSeconds(at) };
    },
  ),
});

const summary = (execution: ExecutionSummary) => ({
  executionArn: execution.arn,
  stateMachineArn: execution.machine,
  name: execution.name,
  status: execution.status,
  startDate: toEpochSeconds(execution.started),
  ...(execution.stopped !== undefined && { stopDate: toEpochSeconds(execution.stopped) }),
});

/** Returns the execution with this ARN, or throws ExecutionDoesNotExist. */
function requireExecution(executions: ExecutionStore, arn: string): Execution {
  const execution = executions.find(checkExecutionArn(arn));
  if (execution) return execution;
  throw new ApiError("ExecutionDoesNotExist", `Execution Does Not Exist: '${arn}'`);
}

const Details = z.record(z.string(), z.record(z.string(), z.unknown()));
const dataFields = ["input", "output", "parameters", "cause"];

const toApiEvent = ({ id, type, at, details }: StoredEvent, withData: boolean) => ({
  id,
  type,
  previousEventId: id - 1,
  timestamp: toEpochSeconds(at),
  ...(details !== null && (withData ? Details.parse(fromJson(details)) : withoutData(details))),
});

const withoutData = (details: string) =>
  Object.fromEntries(
    Object.entries(Details.parse(fromJson(details))).map(([key, value]) => [
      key,
      Object.fromEntries(Object.entries(value).filter(([name]) => !dataFields.includes(name))),
    ]),
  );
