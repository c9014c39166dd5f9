import type { DatabaseSync } from "node:sqlite";
import { inTransaction } from "../in-transaction.ts";
import { dueAt, earlierOf, type Execution, type ExecutionPosition } from "./execution.ts";
import type { ExecutionStore, HistoryStore } from "./stores.ts";
import { type ExecutionEnding, historyEvents, type Transition } from "./transition.ts";

type Stores = {
  readonly database: DatabaseSync;
  readonly executions: ExecutionStore;
  readonly history: HistoryStore;
};

/** Persists a transition and returns the updated execution, or undefined if another transition was saved first. */
export type Checkpoint = (execution: Execution, transition: Transition, now: number) => Execution | undefined;

// Step Functions fails an execution whose history exceeds this.
const maxHistoryEvents = 25_000;

/**
 * Creates the function that saves a transition in one transaction: the position, the history events and any task token.
 */
export const createCheckpointWriter =
  ({ database, executions, history }: Stores): Checkpoint =>
  (execution, requested, now) => {
    const transition = enforceHistoryLimit(execution, requested);
    const saved: Execution = {
      ...execution,
      ...("ending" in transition ? endedFields(transition.ending, now) : runningFields(transition.position, execution)),
      moves: execution.moves + 1,
      events: execution.events + transition.events.length,
    };
    return inTransaction(database, () => {
      if (!executions.save(saved)) return undefined;
      history.append(saved.id, execution.events, now, transition.events);
      const { step } = saved.position;
      if (step.at === "calling" && step.token !== undefined && step.call === saved.moves) {
        executions.addToken(step.token, saved.id);
      }
      return saved;
    });
  };

const runningFields = (position: ExecutionPosition, { deadline }: Execution) => ({
  position,
  state: position.state,
  due: earlierOf(deadline, dueAt(position.step)),
});

const endedFields = (ending: ExecutionEnding, now: number) => ({
  status: ending.status,
  stopped: now,
  due: undefined,
  ...(ending.status === "SUCCEEDED"
    ? { output: JSON.stringify(ending.output) }
    : { error: ending.failure.error, cause: ending.failure.cause }),
});

function enforceHistoryLimit(execution: Execution, transition: Transition): Transition {
  if ("ending" in transition || execution.events + transition.events.length < maxHistoryEvents) return transition;
  const failure = {
    error: "States.Runtime",
    cause: `The execution reached the maximum number of history events (${maxHistoryEvents}).`,
  };
  return { ending: { status: "FAILED", failure }, events: [historyEvents.failed(failure)] };
}
