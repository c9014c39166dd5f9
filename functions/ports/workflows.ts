import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";

/**
 * The result of resuming a workflow with a task token. `already-gone` means that the token was used, timed out or is
 * invalid.
 */
export type ResumeResult = "resumed" | "already-gone";

/** Identifies the latest workflow execution of a record: its id, and how many executions were started for it. */
export type ExecutionRef = { readonly id: Id; readonly runs?: number | undefined };

/** `ended`: it failed, timed out or was aborted. */
export type ExecutionStatus = "running" | "succeeded" | "ended" | "absent";

/**
 * Starts, resumes and inspects the nomination, session and decision workflows. Executions are named after their record,
 * so starting is idempotent.
 */
export type WorkflowClient = {
  /** Starts the workflow at the nomination's current stage. `runs` is 2 or more when a failed workflow is restarted. */
  readonly startNomination: (
    nomination: Pick<Nomination, "id" | "route" | "current" | "visit" | "state" | "runs">,
  ) => Promise<void>;
  readonly startSession: (
    session: Pick<SessionSummary, "id" | "round" | "runs">,
    secondsToAnswer: number,
  ) => Promise<void>;
  readonly startDecision: (decision: Pick<Decision, "id" | "runs">, secondsToAnswer: number) => Promise<void>;
  readonly resume: (taskToken: string, result: unknown) => Promise<ResumeResult>;
  /** Returns a predicate for whether a record's latest execution failed, timed out or was aborted. */
  readonly loadFailureCheck: (machine: "nomination") => Promise<(record: ExecutionRef) => boolean>;
  /** Returns the status of a record's latest execution. */
  readonly getStatus: (
    machine: "nomination" | "session" | "decision",
    record: ExecutionRef,
  ) => Promise<ExecutionStatus>;
};
