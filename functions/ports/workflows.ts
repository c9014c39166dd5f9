import type { Decision } from "../../schemas/decision.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { SessionHead } from "../../schemas/session.ts";

/** What became of a resumption. */
export type Resumed = "resumed" | "already-gone";

/** A record, and how many workflows were started for it. */
export type Run = { readonly id: Id; readonly runs?: number | undefined };

/** The three machines. Executions are named after their record, so a second start is refused. */
export type Executions = {
  /** Begins where the nomination stands. `runs` counts from 2 where a workflow that gave up is started anew. */
  readonly startNomination: (
    nomination: Pick<Nomination, "id" | "route" | "current" | "visit" | "state" | "runs">,
  ) => Promise<void>;
  readonly startSession: (
    session: Pick<SessionHead, "id" | "round" | "runs">,
    secondsToAnswer: number,
  ) => Promise<void>;
  readonly startDecision: (
    decision: Pick<Decision, "id" | "runs">,
    secondsToAnswer: number,
  ) => Promise<void>;
  readonly resume: (taskToken: string, result: unknown) => Promise<Resumed>;
  /** Whose last workflow gave up, many at one question: the newest thousand of each way to do so. */
  readonly gaveUp: (machine: "nomination") => Promise<(record: Run) => boolean>;
  /** Whether the last workflow of a record runs, ended, or never was. */
  readonly look: (
    machine: "nomination" | "session" | "decision",
    record: Run,
  ) => Promise<"running" | "ended" | "absent">;
};
