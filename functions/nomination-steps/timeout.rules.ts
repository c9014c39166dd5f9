import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { isWaiting } from "#schemas/nominations/submit-attempt.ts";
import type { Instant } from "#schemas/primitives.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";

type OverdueStage = {
  readonly nomination: Nomination;
  readonly stage: Pick<StageRecord, "due" | "escalations">;
  /** The nomination's decision is blocked, perhaps by another awardee. */
  readonly cannotBeSigned: boolean;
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
 * stage lapses when the reminder policy says so, unless it or its decision is blocked, or that decision is approved.
 */
export function decideTimeout({ nomination, stage, cannotBeSigned, listedIn }: OverdueStage, now: Instant): Timeout {
  const { due = stage.due, lapsesAt } = nominationDeadline(nomination, now) ?? {};
  const nextCheck = dueAfterWorkingDays(now, holdCheckWorkingDays);
  if (isBlocked(nomination) || cannotBeSigned || lapsesAt === undefined) return { act: "wait", until: nextCheck };
  // After a long outage, the holder still gets a day.
  const until = now < lapsesAt ? lapsesAt : dueAfterWorkingDays(now, 1);
  if (stage.escalations === 0) return { act: "escalate", until, due };
  if (now < lapsesAt || isWaiting(nomination.press)) return { act: "wait", until };
  // The signed paper names the nominee, however late the office brings it.
  return listedIn?.approval ? { act: "wait", until: nextCheck } : { act: "lapse" };
}
