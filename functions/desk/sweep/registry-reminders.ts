import type { Instant } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { askAlliances } from "../../campaigns/ask-alliances.ts";
import { dayOf, endOfDay } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { isWorkingHour, workingDaysBetween } from "../../../schemas/values/working-days.ts";
import type { World } from "../../ports/deps.ts";
import { askKeepers } from "../ask-keepers.ts";
import { settleUnit } from "../settle-unit.ts";
import type { SweepSteps } from "./sweep-steps.ts";

type Deps = Pick<World, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** Working days before a campaign's registration ends. A pledge takes longer than an answer. */
const pledgeReminderDays = 3;

/**
 * Reminds of cooperatives' unanswered requests to join, and completes the answered ones. Returns
 * the number of requests for which a reminder was due.
 */
export const remindOfUnits = async (deps: Deps, { attempt }: SweepSteps): Promise<number> => {
  const reminded = await fewAtOnce(await deps.registry.joining(), (unit) =>
    attempt("Follow up join request", () => remindOfUnit(deps, unit), unit.id),
  );
  return reminded.filter(Boolean).length;
};

const remindOfUnit = async (deps: Deps, unit: Organisation): Promise<boolean> => {
  const { joining } = unit;
  if (!joining || joining.answer) {
    await settleUnit(deps)(unit);
    return false;
  }
  const occasion = dueReminder(joining.due, deps.clock.now());
  const requester = await deps.registry.person(joining.personId);
  if (occasion === undefined || !requester) return false;
  await deps.mailer.send(...(await askKeepers(deps)(unit, requester, occasion)));
  return true;
};

/** Reminds alliances that have not pledged as registration ends. Returns the number of emails. */
export const remindOfPledges = async (deps: Omit<Deps, "nominations">): Promise<number> => {
  const now = deps.clock.now();
  const open = (await deps.registry.campaignYears()).filter(({ until }) => dayOf(now) <= until);
  const sent = await fewAtOnce(open, async (year) => {
    const name = dueReminder(endOfDay(year.until), now, pledgeReminderDays);
    const mails = name === undefined ? [] : await askAlliances(deps)(year, { name, again: true });
    await deps.mailer.send(...mails);
    return mails;
  });
  return sent.flat().length;
};

/**
 * The idempotency key of today's reminder, if one is due: once per working day, starting
 * `daysBefore` working days before the due date.
 */
const dueReminder = (due: Instant, now: Instant, daysBefore = 1): string | undefined => {
  if (!isWorkingHour(now) || workingDaysBetween(now, due) > daysBefore) return undefined;
  return `d${dayOf(now).replaceAll("-", "")}`;
};
