import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { mayRemindAgain } from "#functions/work/stalls/help.rules.ts";
import { findQueueHead } from "#functions/work/stalls/load-waits.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { hasNoReminderLeft } from "#schemas/rules/deadline.rules.ts";

type LimitDeps = Pick<Deps, "clock" | "nominations">;

type LimitedReminders = {
  /** The nominations to remind of, with the first in each vote's queue added. */
  readonly allowed: readonly Nomination[];
  readonly hasReachedLimit: boolean;
};

/**
 * Leaves out the nominations whose reminders are used up. One of today stays in, so that a bounced email can be sent
 * again.
 */
export async function applyReminderLimit(
  deps: LimitDeps,
  nominations: readonly Nomination[],
): Promise<LimitedReminders> {
  const now = deps.clock.now();
  const groups = await mapInBatches(nominations, async (one) => {
    const head = await findQueueHead(deps, one);
    return [one, ...(head && head.id !== one.id ? await deps.nominations.findMany([head.id]) : [])];
  });
  const allowed = groups.filter((group) => group.every((one) => mayRemindAgain(one, now)));
  return {
    allowed: [...new Map(allowed.flat().map((one) => [one.id, one])).values()],
    hasReachedLimit: groups.flat().some((one) => hasNoReminderLeft(one, now)),
  };
}
