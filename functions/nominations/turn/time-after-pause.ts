import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { extendedDueDate } from "#schemas/values/working-days.ts";

type TimeDeps = Pick<Deps, "clock" | "nominations">;

/** The holder could not act until now, so the delay is not his. The end of a block gives time of its own. */
export async function planTimeAfterPause(
  { clock, nominations }: TimeDeps,
  nomination: Nomination,
  reason: "hold-lifted" | "obstacle-removed",
): Promise<Nomination> {
  const stage = await nominations.findStage(nomination.id, nomination.visit);
  if (!stage || stage.answer || isBlocked(nomination)) return nomination;

  const at = clock.now();
  const due = extendedDueDate(stage, at);
  return due === stage.due ? nomination : extendDeadline(nomination, { at, to: due, reason });
}
