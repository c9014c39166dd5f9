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

  // The holders are read only if the step's reminders are used up, because they may have gone to a predecessor.
  const doubtful = groups.filter((group) => group.some((one) => hasNoReminderLeft(one, now)));
  const waits = doubtful.length > 0 ? await loadWaits(deps, listOnce(doubtful), { undelivered }) : [];
  const waitsById = new Map(waits.map((wait) => [wait.nomination.id, wait]));

  const isAllowed = (group: readonly Nomination[]) => {
    const own = group.flatMap(({ id }) => waitsById.get(id) ?? []);
    const hasReminderLeft = own.every(({ nomination, heldSince }) => mayRemindAgain(nomination, now, heldSince));
    return hasReminderLeft || own.some(({ unreached }) => hasExpiredMail(unreached));
  };
  return {
    allowed: listOnce(groups.filter(isAllowed)),
    hasReachedLimit: waits.some(({ nomination, heldSince }) => hasNoReminderLeft(nomination, now, heldSince)),
  };
}

const listOnce = (groups: readonly (readonly Nomination[])[]): Nomination[] => [
  ...new Map(groups.flat().map((one) => [one.id, one])).values(),
];
