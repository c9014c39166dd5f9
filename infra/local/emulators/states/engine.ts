import { randomBytes } from "node:crypto";
import type { VirtualClock } from "../../host/clock.ts";
import { createActivityTracker, createTaskCalls } from "./calls.ts";
import type { Checkpoint } from "./checkpoints.ts";
import type { Execution } from "./execution.ts";
import { transitionAfterCall, transitionWhenDue } from "./external-transitions.ts";
import type { TaskResult, InvokeTask } from "./invoke.ts";
import { fromJson } from "./language/payload.ts";
import type { CompiledMachine } from "./machine.ts";
import { nextTransition } from "./next-transition.ts";
import type { ExecutionStore } from "./stores.ts";
import type { TransitionContext, Transition } from "./transition.ts";

type EngineDeps = {
  readonly executions: ExecutionStore;
  readonly checkpoint: Checkpoint;
  readonly machineOf: (revision: number) => CompiledMachine;
  readonly clock: VirtualClock;
  readonly invoke: InvokeTask;
  /** Called once an execution has failed, timed out or been aborted. */
  readonly onFailed?: ((execution: Execution) => void) | undefined;
};

/** Advances state machine executions, on their own and in response to task results, API calls and timers. */
export type Engine = {
  /** Continues a stored execution from its current position. */
  readonly resume: (execution: Execution) => void;
  /** Saves an externally triggered transition and continues. Returns false if another transition was saved first. */
  readonly applyTransition: (execution: Execution, transition: Transition) => boolean;
  /** Resolves when no execution can advance without time passing or outside input. */
  readonly settled: () => Promise<void>;
  readonly close: () => Promise<void>;
};

/** Starts the workflow engine and resumes every running execution. */
export function startEngine(deps: EngineDeps): Engine {
  const { executions, checkpoint, machineOf, clock, invoke } = deps;
  const busy = createActivityTracker();
  const taskCalls = createTaskCalls(invoke, busy, (id, call, result) => {
    onTaskResult(id, call, result);
  });
  const dueTimer = createDueTimer(clock, executions.nextDue, () => processDue());
  let closing = false;

  const write = (execution: Execution, transition: Transition): Execution | undefined => {
    if (closing) return undefined;
    const saved = checkpoint(execution, transition, clock.now());
    if (saved) dueTimer.notAfter(saved.due);
    if (saved && !["RUNNING", "SUCCEEDED"].includes(saved.status)) deps.onFailed?.(saved);
    return saved;
  };

  const drive = async (start: Execution): Promise<void> => {
    let execution = start;
    for (let moves = 1; execution.status === "RUNNING"; moves++) {
      const machine = machineOf(execution.revision);
      const context = buildContext(execution, clock.now());
      const transition = await nextTransition({ machine, position: execution.position, context });
      if (!transition) break;
      const saved = write(execution, transition);
      if (!saved) return;
      execution = saved;
      // Yield, so that a long chain of states does not block requests.
      if (moves % 50 === 0) await new Promise(setImmediate);
    }
    if (!closing && execution.status === "RUNNING") taskCalls.start(execution);
  };

  const resume = (execution: Execution) => {
    const end = busy.begin();
    drive(execution)
      .catch((error: unknown) => {
        console.error(`execution ${execution.arn} cannot continue`, error);
      })
      .finally(end);
  };

  const applyTransition = (execution: Execution, transition: Transition): boolean => {
    const saved = write(execution, transition);
    if (!saved) return false;
    if (saved.status === "RUNNING") resume(saved);
    else taskCalls.abandon(execution);
    return true;
  };

  const onTaskResult = (id: number, call: number, result: TaskResult) => {
    if (closing) return;
    const execution = executions.get(id);
    const { step } = execution.position;
    if (execution.status !== "RUNNING" || step.at !== "calling" || step.call !== call) return;
    applyTransition(execution, transitionAfterCall(execution.position, step, result));
  };

  const processDue = async () => {
    const mark = busy.mark();
    const now = clock.now();
    for (const execution of executions.due(now)) {
      taskCalls.abandon(execution);
      applyTransition(execution, transitionWhenDue(execution, now));
    }
    dueTimer.set();
    await busy.idleSince(mark);
  };

  const now = clock.now();
  // Overdue executions are left to the timer: a function must not be invoked after its deadline.
  for (const execution of executions.running()) if ((execution.due ?? Infinity) > now) resume(execution);
  dueTimer.set();

  return {
    resume,
    applyTransition,
    settled: () => busy.idleSince(0),
    close: async () => {
      closing = true;
      dueTimer.stop();
      taskCalls.abandonAll();
      await busy.idleSince(0);
    },
  };
}

/** Builds the context for computing an execution's next transition. */
const buildContext = (execution: Execution, now: number): TransitionContext => ({
  now,
  call: execution.moves + 1,
  newToken: () => randomBytes(48).toString("base64url"),
  random: () => Math.random(),
  execution: {
    arn: execution.arn,
    name: execution.name,
    // Parsed lazily, since most states never read it.
    get input() {
      return fromJson(execution.input);
    },
    startedAt: execution.started,
    roleArn: execution.role,
    machineArn: execution.machine,
  },
});

/** A single clock timer, set to the earliest due time of any execution. */
type DueTimer = {
  /** Looks up the earliest due time again. */
  readonly set: () => void;
  /** Brings the timer forward to `due`, if that is earlier. */
  readonly notAfter: (due: number | undefined) => void;
  readonly stop: () => void;
};

/** Due times are stored with the executions, so the timer has no state of its own to persist. */
function createDueTimer(
  clock: VirtualClock,
  nextDue: () => number | undefined,
  processDue: () => Promise<void>,
): DueTimer {
  let due = Infinity;
  let cancel: () => void = () => undefined;

  const setTo = (time: number) => {
    cancel();
    due = time;
    cancel = clock.at(time, () => {
      due = Infinity;
      return processDue();
    });
  };

  return {
    set: () => {
      const next = nextDue();
      if (next !== undefined && next < due) setTo(next);
    },
    notAfter: (time) => {
      if (time !== undefined && time < due) setTo(time);
    },
    stop: () => {
      cancel();
    },
  };
}
