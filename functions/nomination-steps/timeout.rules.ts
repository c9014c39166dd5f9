import type { Turn } from "#functions/nominations/turn/turn.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { isWaiting } from "#schemas/nominations/submit-attempt.ts";
import type { Instant } from "#schemas/primitives.ts";
import { nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { findPause, findPausedDeadline } from "#schemas/rules/pauses.rules.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";

type OverdueStage = {
  readonly nomination: Nomination;
  readonly stage: Pick<StageRecord, "due" | "escalatedAt" | "escalations">;
  /** The turn of the stage's own work. */
  readonly turn: Pick<Turn, "deadline" | "waitsFor"> | undefined;
  /** The decision that names the nomination as an awardee. */
  readonly listedIn: Pick<Decision, "approval"> | undefined;
};

type Timeout =
  | { readonly act: "wait"; readonly until: Instant }
  | { readonly act: "escalate"; readonly until: Instant; readonly due: Instant }
  | { readonly act: "lapse" };

/** How often a nomination that may not lapse is looked at again. */
const holdCheckWorkingDays = 5;

/**
 * A missed deadline is recorded once and stays as it is, while the sweep sends reminders and passes the task on. The
 * stage lapses when the reminder policy says so, unless its clock is stopped or its decision is approved.
 */
export function decideTimeout({ nomination, stage, turn, listedIn }: OverdueStage, now: Instant): Timeout {
  const { due = stage.due, lapsesAt } = nominationDeadline(nomination, now) ?? {};
  const nextCheck = dueAfterWorkingDays(now, holdCheckWorkingDays);
  const isPaused = turn?.deadline === undefined || turn.waitsFor === "ballots";
  if (isPaused || lapsesAt === undefined) return { act: "wait", until: nextCheck };

  // If an outage lasted beyond the lapse date, the holder still gets one working day.
  const graceEndsAt = stage.escalatedAt === undefined ? lapsesAt : dueAfterWorkingDays(stage.escalatedAt, 1);
  const endsAt = graceEndsAt > lapsesAt ? graceEndsAt : lapsesAt;
  const hasTimeLeft = now < endsAt;
  const until = hasTimeLeft ? endsAt : dueAfterWorkingDays(now, 1);
  const hasMissedDeadline = findPausedDeadline(nomination) !== "last-day";
  if (hasMissedDeadline && stage.escalations === 0) return { act: "escalate", until, due };

  const isSubmissionPending = isWaiting(nomination.press);
  if (hasTimeLeft || isSubmissionPending) return { act: "wait", until };

  // An approved decision is signed on paper with the nominee in it, however late the office uploads that paper.
  return listedIn?.approval ? { act: "wait", until: nextCheck } : { act: "lapse" };
}

/** Whether a waiting step runs again after a timeout at which nobody is late. It must then repeat no request. */
export function isEarlyTimeout(nomination: Nomination, stage: StageRecord, now: Instant): boolean {
  const isLate = stage.escalations > 0 && stage.due <= now && !findPause(nomination);
  return stage.hasTimedOut === true && !isLate;
}
