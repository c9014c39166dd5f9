import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { extendDeadline, nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { dueOfWait, dueAfterWorkingDays } from "#schemas/values/working-days.ts";

/** The deadline becomes the day of the lapse, so that the dossier is never late, and ends when its unit was told. */
export function addNoPlaceMark(nomination: Nomination, at: Instant): Nomination {
  const { lapsesAt = at } = nominationDeadline(nomination, at) ?? {};
  // If an outage lasted beyond that day, the unit still gets one working day.
  const due = lapsesAt > at ? lapsesAt : dueAfterWorkingDays(at, 1);
  const { wait } = extendDeadline(nomination, { at, to: due, reason: "no-place" });
  return { ...nomination, due, wait: { ...wait, noPlaceSince: at } };
}

/** The unit gets as long as after a return. The new wait has neither the mark nor the earlier reminders. */
export function removeNoPlaceMark(nomination: Nomination, at: Instant): Nomination {
  return extendDeadline(nomination, { at, to: dueOfWait("revision", at), reason: "place-added" });
}
