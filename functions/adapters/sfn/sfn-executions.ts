import {
  DescribeExecutionCommand,
  ListExecutionsCommand,
  SendTaskSuccessCommand,
  SFNClient,
  StartExecutionCommand,
} from "@aws-sdk/client-sfn";
import type { Executions, Run } from "../../ports/workflows.ts";
import { calling, failureOf } from "../aws-failure.ts";

/** Where each machine is; asked for only by functions that may start or look. */
type MachineArns = {
  readonly nomination: () => string;
  readonly session: () => string;
  readonly decision: () => string;
};

/** A name serves once; a workflow that is started anew has its number behind the id. */
const nameOf = ({ id, runs = 1 }: Run): string => (runs === 1 ? id : `${id}-${runs}`);

const named = (error: unknown, ...names: readonly string[]) =>
  error instanceof Error && names.includes(error.name);

/** What Step Functions gives at one question. */
const mostListed = 1_000;

/** The machines on Step Functions. An execution bears the id of its record. */
export const sfnExecutions = (arns: MachineArns): Executions => {
  const client = new SFNClient({});

  const start = async (stateMachineArn: string, name: string, input: object) => {
    try {
      await client.send(
        new StartExecutionCommand({ stateMachineArn, name, input: JSON.stringify(input) }),
      );
    } catch (error) {
      // It runs already, or it has ended: either way it was started, once.
      if (!named(error, "ExecutionAlreadyExists")) throw failureOf(error);
    }
  };

  return {
    startNomination: ({ id, runs, route, current, visit, state }) =>
      start(arns.nomination(), nameOf({ id, runs }), {
        nominationId: id,
        stages: route,
        current,
        // Of a returned dossier, the stage that returned it: its answer leads to the wait for the next one.
        visit: state === "returned" ? visit - 1 : Math.max(1, visit),
      }),
    startSession: ({ id, round, runs }, secondsToAnswer) =>
      start(arns.session(), nameOf({ id, runs }), { sessionId: id, round, secondsToAnswer }),
    startDecision: ({ id, runs }, secondsToAnswer) =>
      start(arns.decision(), nameOf({ id, runs }), { decisionId: id, secondsToAnswer }),

    resume: async (taskToken, result) => {
      try {
        await client.send(
          new SendTaskSuccessCommand({ taskToken, output: JSON.stringify(result) }),
        );
        return "resumed";
      } catch (error) {
        if (named(error, "TaskTimedOut", "TaskDoesNotExist", "InvalidToken")) return "already-gone";
        throw failureOf(error);
      }
    },

    gaveUp: async (machine) => {
      const stateMachineArn = arns[machine]();
      const lists = await Promise.all(
        (["FAILED", "TIMED_OUT", "ABORTED"] as const).map((statusFilter) =>
          calling(
            client.send(
              new ListExecutionsCommand({ stateMachineArn, statusFilter, maxResults: mostListed }),
            ),
          ),
        ),
      );
      const names = new Set(
        lists.flatMap(({ executions = [] }) => executions.map(({ name }) => name)),
      );
      return (record) => names.has(nameOf(record));
    },

    look: async (machine, record) => {
      const name = nameOf(record);
      const executionArn = `${arns[machine]().replace(":stateMachine:", ":execution:")}:${name}`;
      try {
        const { status } = await client.send(new DescribeExecutionCommand({ executionArn }));
        return status === "RUNNING" ? "running" : "ended";
      } catch (error) {
        if (named(error, "ExecutionDoesNotExist")) return "absent";
        throw failureOf(error);
      }
    },
  };
};
