import { type HeldCount, hasReminderLeft, selectOverdueToRemind } from "#functions/work/stalls/held-counts.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { findHeldSince } from "#schemas/rules/deadline.rules.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";

type HolderReminder = { readonly count: number; readonly refusal: "before" | "enough" | undefined };

type RemindedHolder = { readonly isRemindedToday: boolean; readonly appointedOn?: readonly LocalDate[] | undefined };

/** Says how many nominations a reminder to one holder names, or why none goes out. `overdue` are its late counters. */
export function planHolderReminder(
  overdue: readonly HeldCount[],
  { isRemindedToday, appointedOn }: RemindedHolder,
  now: Instant,
): HolderReminder {
  const isOpen = (count: HeldCount) => hasReminderLeft(count, now, findHeldSince(appointedOn));
  // The oldest nomination in a vote's queue counts the reminders of all.
  const spentVotes = overdue.filter((count) => count.awaited.endsWith("-vote") && !isOpen(count));
  const open = overdue.filter(
    (count) =>
      isOpen(count) &&
      !spentVotes.some(({ seasonId, awaited }) => seasonId === count.seasonId && awaited === count.awaited),
  );

  // A seat's one email names all that is late. Units get an email each, so those reminded today are left out.
  const named = overdue[0]?.seat ? overdue : open.filter((count) => !isCountRemindedToday(count, now));
  const count = sumCounts(named);

  if (isRemindedToday) return { count, refusal: "before" };
  if (open.length === 0) return { count, refusal: "enough" };
  return { count, refusal: named.length === 0 ? "before" : undefined };
}

const isCountRemindedToday = ({ remindedOn = [] }: HeldCount, now: Instant): boolean =>
  remindedOn.includes(toLocalDate(now));

/**
 * Plans the reminder to all late provinces, clusters and units, by holder, from the counters alone. The desk does not
 * remind itself, and a signature has its own reminder.
 */
export function planLateReminders(
  counts: readonly HeldCount[],
  listFirstDays: (holderKey: string) => readonly LocalDate[] | undefined,
  now: Instant,
): Map<string, HolderReminder> {
  const late = selectOverdueToRemind(counts).filter(({ seat }) => seat?.organisationId !== nationalAllianceId);
  return new Map(
    [...Map.groupBy(late, ({ holder }) => holder)].map(([key, overdue]) => {
      const appointedOn = listFirstDays(key);
      // On a successor's first day, the recorded reminder may have gone to her predecessor.
      const isFirstDay = findHeldSince(appointedOn) === toLocalDate(now);
      const isRemindedToday = !isFirstDay && overdue.some((count) => count.seat && isCountRemindedToday(count, now));
      return [key, planHolderReminder(overdue, { isRemindedToday, appointedOn }, now)];
    }),
  );
}

/** `terms` are those in force today. */
export function countHoldersToRemind(counts: readonly HeldCount[], terms: readonly PersonRole[], now: Instant): number {
  const listFirstDays = (key: string) => terms.filter((term) => seatKey(term) === key).map(({ from }) => from);
  return [...planLateReminders(counts, listFirstDays, now).values()].filter(({ refusal }) => !refusal).length;
}
