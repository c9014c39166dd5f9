import type { Instant } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { buildPledgeInvitations } from "../../campaigns/pledge-invitations.ts";
import { toLocalDate, endOfDay } from "../../../schemas/values/dates.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { isWorkingHour, workingDaysBetween } from "../../../schemas/values/working-days.ts";
import type { Deps } from "../../ports/deps.ts";
import { buildJoinApprovalEmails } from "../join-approval.ts";
import { completeUnitJoin } from "../complete-unit-join.ts";
import type { SweepSteps } from "./sweep-steps.ts";

type ReminderDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

/**
 * Reminders start this many working days before a campaign's registration ends, since a pledge
 * takes longer than an answer.
 */
const pledgeReminderDays = 3;

/**
 * Sends reminders for cooperatives' unanswered join requests and completes the answered ones.
 * Returns the number of requests for which a reminder was due.
 */
export const followUpJoinRequests = async (
  deps: ReminderDeps,
  { attempt }: SweepSteps,
): Promise<number> => {
  const reminded = await mapInBatches(await deps.registry.listOpenJoinRequests(), (unit) =>
    attempt("Follow up join request", () => followUpJoinRequest(deps, unit), unit.id),
  );
  return reminded.filter(Boolean).length;
};

const followUpJoinRequest = async (deps: ReminderDeps, unit: Organisation): Promise<boolean> => {
  const { joining } = unit;
  if (!joining || joining.answer) {
    await completeUnitJoin(deps)(unit);
    return false;
  }
  const occasion = reminderKeyIfDue(joining.due, deps.clock.now());
  const requester = await deps.registry.findPerson(joining.personId);
  if (occasion === undefined || !requester) return false;
  await deps.mailer.send(...(await buildJoinApprovalEmails(deps)(unit, requester, occasion)));
  return true;
};

/** Reminds alliances that have not pledged as registration ends. Returns the number of emails. */
export const sendPledgeReminders = async (
  deps: Omit<ReminderDeps, "nominations">,
): Promise<number> => {
  const now = deps.clock.now();
  const open = (await deps.registry.listCampaignYears()).filter(
    ({ until }) => toLocalDate(now) <= until,
  );
  const sent = await mapInBatches(open, async (year) => {
    const name = reminderKeyIfDue(endOfDay(year.until), now, pledgeReminderDays);
    const mails =
      name === undefined ? [] : await buildPledgeInvitations(deps)(year, { name, again: true });
    await deps.mailer.send(...mails);
    return mails;
  });
  return sent.flat().length;
};

/**
 * The idempotency key of today's reminder, if one is due: once per working day, starting
 * `daysBefore` working days before the due date.
 */
const reminderKeyIfDue = (due: Instant, now: Instant, daysBefore = 1): string | undefined => {
  if (!isWorkingHour(now) || workingDaysBetween(now, due) > daysBefore) return undefined;
  return `d${toLocalDate(now).replaceAll("-", "")}`;
};
