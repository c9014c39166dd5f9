import {
  DescribeExecutionCommand,
  paginateListExecutions,
  SendTaskSuccessCommand,
  SFNClient,
  StartExecutionCommand,
} from "@aws-sdk/client-sfn";
import type { WorkflowClient, ExecutionRef } from "#functions/ports/workflows.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { restartTimeoutSeconds } from "#schemas/values/working-days.ts";
import { callAws, mapAwsError } from "../aws-errors.ts";

/**
 * The state machine ARNs. They are read lazily, because only Lambdas that start or inspect a workflow have them
 * configured.
 */
type MachineArns = {
  readonly nomination: () => string;
  readonly session: () => string;
  readonly decision: () => string;
};

/** An execution name can be used only once, so a restart appends its run number to the id. */
const buildExecutionName = ({ id, runs = 1 }: ExecutionRef): string => (runs === 1 ? id : `${id}-${runs}`);

const hasErrorName = (error: unknown, ...names: readonly string[]) =>
  error instanceof Error && names.includes(error.name);

/** The Step Functions limit on results per list request. */
const maxListResults = 1_000;

/** Creates the Step Functions workflow client. Each execution is named after its record's id. */
export function sfnWorkflowClient(arns: MachineArns): WorkflowClient {
  const client = new SFNClient(clientOptions());

  const start = async (stateMachineArn: string, name: string, input: object) => {
    try {
      await client.send(new StartExecutionCommand({ stateMachineArn, name, input: JSON.stringify(input) }));
    } catch (error) {
      // The execution is running or has finished, so starting it again is a no-op.
      if (!hasErrorName(error, "ExecutionAlreadyExists")) throw mapAwsError(error);
    }
  };

  return {
    startNomination: ({ id, runs, route, current, visit: stageSeq, state }) =>
      start(arns.nomination(), buildExecutionName({ id, runs }), {
        nominationId: id,
        stages: route.map((stage, index) => {
          const isAlreadyOpen = index === current && stageSeq > 0;
          return isAlreadyOpen ? { ...stage, secondsToAnswer: restartTimeoutSeconds } : stage;
        }),
        current,
        // For a returned dossier, start at the stage that returned it. Its recorded answer leads to the wait for a
        // revision.
        visit: state === "returned" ? stageSeq - 1 : Math.max(1, stageSeq),
      }),
    startSession: ({ id, round, runs }, secondsToAnswer) =>
      start(arns.session(), buildExecutionName({ id, runs }), {
        sessionId: id,
        round,
        secondsToAnswer,
      }),
    startDecision: ({ id, runs }, secondsToAnswer) =>
      start(arns.decision(), buildExecutionName({ id, runs }), { decisionId: id, secondsToAnswer }),

    resume: async (taskToken, result) => {
      try {
        await client.send(new SendTaskSuccessCommand({ taskToken, output: JSON.stringify(result) }));
        return "resumed";
      } catch (error) {
        if (hasErrorName(error, "TaskTimedOut", "TaskDoesNotExist", "InvalidToken")) return "already-gone";
        throw mapAwsError(error);
      }
    },

    loadFailureCheck: async (machine) => {
      const stateMachineArn = arns[machine]();
      const lists = await Promise.all(
        (["FAILED", "TIMED_OUT", "ABORTED"] as const).map((statusFilter) =>
          callAws(
            Array.fromAsync(
              paginateListExecutions({ client, pageSize: maxListResults }, { stateMachineArn, statusFilter }),
            ),
          ),
        ),
      );
      const names = new Set(lists.flat().flatMap(({ executions = [] }) => executions.map(({ name }) => name)));
      return (record) => names.has(buildExecutionName(record));
    },

    getStatus: async (machine, record) => {
      const name = buildExecutionName(record);
      const executionArn = `${arns[machine]().replace(":stateMachine:", ":execution:")}:${name}`;
      try {
        const { status } = await client.send(new DescribeExecutionCommand({ executionArn }));
        if (status === "RUNNING") return "running";
        return status === "SUCCEEDED" ? "succeeded" : "ended";
      } catch (error) {
        if (hasErrorName(error, "ExecutionDoesNotExist")) return "absent";
        throw mapAwsError(error);
      }
    },
  };
}
