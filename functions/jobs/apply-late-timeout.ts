import { applyRevisionDeadline, type RevisionTimeoutDeps } from "#functions/nomination-steps/revision-timeout.ts";
import { applyDeadline } from "#functions/nomination-steps/stage-timeout.ts";
import { findCoveringSession } from "#functions/nominations/stages/waiting.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { isClockStopped } from "#schemas/rules/pauses.rules.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";

/**
 * A workflow's timeout is planned at submission, so a deadline can come first. The sweep then records the missed
 * deadline or the lapse, which reaches the workflow like any saved answer. Idempotent.
 */
export async function applyLateTimeout(
  deps: RevisionTimeoutDeps,
  nomination: Nomination,
  unfinished: readonly SessionSummary[],
): Promise<Nomination> {
  const { id, visit, due } = nomination;
  const now = deps.clock.now();
  if (due === undefined || now <= due) return nomination;
  if (isClockStopped(nomination) || awaitsRunningVote(nomination, unfinished)) return nomination;

  const stage = await deps.nominations.findStage(id, visit);
  if (!stage || stage.answer || isUpToDate(nomination, stage, now)) return nomination;

  const apply = stage.kind === "revision" ? applyRevisionDeadline : applyDeadline;
  await apply(deps, { nomination, stage });
  return (await deps.nominations.find(id)) ?? nomination;
}

/** A meeting's record can be confirmed during a vote, so its deadline runs on. */
const awaitsRunningVote = (nomination: Nomination, unfinished: readonly SessionSummary[]): boolean =>
  !nomination.blocMeeting && findCoveringSession(nomination, unfinished) !== undefined;

/** Saves further reads in the months between a recorded missed deadline and the lapse. */
function isUpToDate(nomination: Nomination, { escalations }: StageRecord, now: Instant): boolean {
  const { lapsesAt } = nominationDeadline(nomination, now) ?? {};
  return escalations > 0 && (lapsesAt === undefined || now < lapsesAt);
}
