import { postponementSeconds } from "#functions/platform/mails/mail-reserve.rules.ts";
import { delayedAfterSeconds, findUnreachedRecipients } from "#functions/platform/mails/unreached.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { manualReminderIds } from "#functions/work/digest/daily-digest.mails.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import type { Holder } from "./holder.rules.ts";

/**
 * Loads what became of today's reminders to the units with a returned dossier. No counter names a unit's people, so
 * their reminders are those that none of the `holders` got. One may also wait behind a queue that was cut.
 */
export async function loadUnitReminders(
  { clock, mailRecords }: Pick<Deps, "clock" | "mailRecords">,
  holders: readonly Holder[],
): Promise<Required<Pick<Holder, "isReminderQueued" | "unreached">>> {
  const now = clock.now();
  // The store lists only delayed emails, and this needs every queued one, also if it was just postponed.
  const whenAllAreDelayed = addSeconds(now, postponementSeconds + delayedAfterSeconds);
  const [{ undelivered }, queue] = await Promise.all([
    mailRecords.listLatestUndelivered(whenAllAreDelayed),
    mailRecords.listDelayed(whenAllAreDelayed),
  ]);

  const otherIds = new Set(holders.flatMap(({ people }) => people.map(({ id }) => id)));
  const toUnits = [...undelivered.values()]
    .flat()
    .filter(
      ({ id, personId }) => manualReminderIds(personId, toLocalDate(now)).includes(id) && !otherIds.has(personId),
    );
  return {
    isReminderQueued: queue.next !== undefined || toUnits.some(({ state }) => state === "pending"),
    unreached: findUnreachedRecipients(toUnits, now),
  };
}
