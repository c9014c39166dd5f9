import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays, isEnteredDayOff } from "#schemas/values/working-days.ts";

/** Moves a deadline from a day that was entered as off afterwards to the next working day. Idempotent. */
export async function moveFromDayOff(
  deps: Pick<Deps, "clock" | "nominations">,
  before: Nomination,
): Promise<Nomination> {
  const { id, visit, due, wait } = before;
  if (due === undefined || !isEnteredDayOff(toLocalDate(due))) return before;
  const [at, to] = [deps.clock.now(), dueAfterWorkingDays(due, 1)];
  const stage = to < at ? undefined : await deps.nominations.findStage(id, visit);
  if (!stage || stage.answer) return before;
  // An older record does not store the date that its printed notice has.
  const isNoticeDue = stage.kind === "revision" && !wait?.extensions;
  return saveEdit(deps, {
    before,
    after: extendDeadline(before, { to, at, reason: "day-off" }),
    events: [],
    stage: { ...(isNoticeDue && { noticeDue: stage.due }), ...stage },
  });
}
