import type { Execution } from "./execution.ts";
import type { TaskResult, InvokeTask } from "./invoke.ts";

type OnTaskResult = (id: number, call: number, result: TaskResult) => void;

type TaskCalls = {
  /** Invokes the function of an execution's current task, unless that call is already in flight. */
  readonly start: (execution: Execution) => void;
  /** Stops waiting for the function of an execution's current task. */
  readonly abandon: (execution: Execution) => void;
  readonly abandonAll: () => void;
};

/** Creates the tracker of task function calls. `onResult` receives every result, even of an abandoned call. */
export function createTaskCalls(invoke: InvokeTask, busy: ActivityTracker, onResult: OnTaskResult): TaskCalls {
  const inFlight = new Map<string, () => void>();

  return {
    start: (execution) => {
      const { id, position } = execution;
      const { step } = position;
      const key = keyOf(execution);
      if (step.at !== "calling" || inFlight.has(key)) return;
      const end = busy.begin();
      inFlight.set(key, end);
      invokeSafely(invoke, step.functionName, step.payload)
        .then((result) => {
          onResult(id, step.call, result);
        })
        .catch((error: unknown) => {
          console.error(`the task result for execution ${execution.arn} could not be processed`, error);
        })
        .finally(() => {
          inFlight.delete(key);
          end();
        });
    },
    abandon: (execution) => {
      inFlight.get(keyOf(execution))?.();
    },
    abandonAll: () => {
      for (const end of inFlight.values()) end();
    },
  };
}

const keyOf = ({ id, position: { step } }: Execution) => (step.at === "calling" ? `${id}:${step.call}` : "");

async function invokeSafely(invoke: InvokeTask, name: string, payload: unknown): Promise<TaskResult> {
  try {
    return await invoke(name, payload);
  } catch (thrown) {
    const error = { errorType: "Lambda.SdkClientException", errorMessage: String(thrown) };
    return { payload: null, error };
  }
}

/** Tracks the engine's work in progress, so that a test or the clock can wait until it is idle. */
type ActivityTracker = {
  /** Records the start of some work. Returns an idempotent function that ends it. */
  readonly begin: () => () => void;
  /** Returns a mark for `idleSince`. Work that started earlier is not waited for. */
  readonly mark: () => number;
  /** Resolves when all work started since the mark has ended. Mark 0 covers everything. */
  readonly idleSince: (mark: number) => Promise<void>;
};

type Waiter = { readonly mark: number; remaining: number; readonly settle: () => void };

/** Creates a tracker of the workflow engine's work in progress. */
export function createActivityTracker(): ActivityTracker {
  const active = new Set<number>();
  const waiters = new Set<Waiter>();
  let last = 0;

  const finish = (number: number) => {
    if (!active.delete(number)) return;
    for (const waiter of waiters) {
      if (number > waiter.mark) waiter.remaining--;
      if (waiter.remaining > 0) continue;
      waiters.delete(waiter);
      waiter.settle();
    }
  };

  return {
    begin: () => {
      const number = ++last;
      active.add(number);
      for (const waiter of waiters) waiter.remaining++;
      return () => {
        finish(number);
      };
    },
    mark: () => last,
    idleSince: (mark) =>
      new Promise((settle) => {
        const remaining = [...active].filter((number) => number > mark).length;
        if (remaining === 0) settle();
        else waiters.add({ mark, remaining, settle });
      }),
  };
}
