import { hasExpiredMail } from "#functions/platform/mails/unreached.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { UndeliveredMails } from "#functions/ports/mail.ts";
import { mayRemindAgain } from "#functions/work/stalls/help.rules.ts";
import { findQueueHead, loadWaits, type WaitDeps } from "#functions/work/stalls/load-waits.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { hasNoReminderLeft } from "#schemas/rules/deadline.rules.ts";

type LimitedReminders = {
  /** The nominations to remind of, with the first in each vote's queue added. */
  readonly allowed: readonly Nomination[];
  readonly hasReachedLimit: boolean;
};

/**
 * Leaves out the nominations whose reminders are used up. One of today stays in, so that a bounced email can be sent
 * again. So does one whose holder's last email expired unsent.
 */
export async function applyReminderLimit(
  deps: WaitDeps,
  nominations: readonly Nomination[],
  undelivered: UndeliveredMails,
): Promise<LimitedReminders> {
  const now = deps.clock.now();
  const groups = await mapInBatches(nominations, async (one) => {
    const head = await findQueueHead(deps, one);
    return [one, ...(head && head.id !== one.id ? await deps.nominations.findMany([head.id]) : [])];
  });
  const isSpent = (group: readonly Nomination[]) => group.some((one) => !mayRemindAgain(one, now));
  const expiredIds = await loadIdsWithExpiredMail(deps, groups.filter(isSpent).flat(), undelivered);
  const allowed = groups.filter((group) => !isSpent(group) || group.some(({ id }) => expiredIds.has(id)));
  return {
    allowed: [...new Map(allowed.flat().map((one) => [one.id, one])).values()],
    hasReachedLimit: groups.flat().some((one) => hasNoReminderLeft(one, now)),
  };
}

async function loadIdsWithExpiredMail(
  deps: WaitDeps,
  nominations: readonly Nomination[],
  undelivered: UndeliveredMails,
): Promise<Set<string>> {
  if (nominations.length === 0 || undelivered.size === 0) return new Set();

  const waits = await loadWaits(deps, nominations, { undelivered });
  return new Set(waits.filter(({ unreached }) => hasExpiredMail(unreached)).map(({ nomination }) => nomination.id));
}
