import type { Instant } from "#schemas/primitives.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";

/** How often an overdue decision is looked at again. */
const checkWorkingDays = 20;

/** Returns how long a decision's workflow waits for the signature: until it is due, or else until the next check. */
export const signatureTimeoutSeconds = (due: Instant, now: Instant): number =>
  secondsBetween(now, now < due ? due : dueAfterWorkingDays(now, checkWorkingDays));
