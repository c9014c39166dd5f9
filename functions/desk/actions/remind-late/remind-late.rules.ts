import { hasUnsentMail } from "#functions/platform/mails/unreached.rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { compareNames } from "#schemas/values/name-order.ts";
import { planLateReminders } from "../../board/holders/holder-reminder.rules.ts";
import type { Holder } from "../../board/holders/holder.rules.ts";

/** In the order in which the page lists them. `apart` is the desk or the chairman. */
const lateStates = ["vacant", "unreached", "enough", "separate", "due", "queued", "reached"] as const;
export type LateState = (typeof lateStates)[number];

export type LateHolder = Holder & { readonly state: LateState };

/** `holders` have only their late counters. */
export function listLateHolders(holders: readonly Holder[], now: Instant): LateHolder[] {
  const findState = (holder: Holder): LateState => {
    const { key, counts, seat, people, unreached, isRemindedToday, isReminderQueued } = holder;
    const reminder = planLateReminders(counts, () => holder.appointedOn, now).get(key);
    if (!reminder) return "separate";
    if (seat && people.length === 0) return "vacant";
    if (reminder.refusal === "enough" && hasUnsentMail(unreached)) return "unreached";
    if (!isRemindedToday && reminder.refusal !== "before") return reminder.refusal ?? "due";
    if (unreached.length > 0) return "unreached";
    return isReminderQueued ? "queued" : "reached";
  };
  return holders
    .map((holder) => ({ ...holder, state: findState(holder) }))
    .toSorted(
      (a, b) =>
        lateStates.indexOf(a.state) - lateStates.indexOf(b.state) ||
        sumCounts(b.counts) - sumCounts(a.counts) ||
        compareNames(a.name, b.name),
    );
}
