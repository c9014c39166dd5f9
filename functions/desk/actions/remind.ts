import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { excludeStoredMails } from "#functions/platform/exclude-stored-mails.ts";
import { isPostponed } from "#functions/platform/mails/unreached.rules.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { manualReminderMail } from "#functions/work/digest/daily-digest.mails.ts";
import { loadRevisingUnits } from "#functions/work/digest/load-revising-units.ts";
import { wasRemindedToday } from "#functions/work/stalls/help.rules.ts";
import { recordStallOfStage } from "#functions/work/stalls/record-stalls.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { deskReturnUrl } from "../board/desk.rules.ts";
import {
  type PlanDeps,
  type PlannedReminders,
  planReminder,
  planReminders,
  type ReminderPlan,
} from "./plan-reminders.ts";

export type RemindDeps = PlanDeps & Pick<Deps, "mailer" | "stalls">;

export type RemindResult = Pick<PlannedReminders, "earlier" | "hasReachedLimit"> & {
  /** Number of nominations for which a reminder was sent. */
  readonly count: number;
  /** Number of nominations that nobody can be reminded of, because no eligible person holds them. */
  readonly unheld: number;
  /** Whether one of the emails waits for the mail quota. */
  readonly hasPostponed: boolean;
};

type RemindOptions = {
  /** For a stale form, nothing is sent, and only today's earlier reminders are returned. */
  readonly isStale?: boolean;
  /** After it, only the first nomination still records the reminder, which is enough to send the email. */
  readonly deadline?: Instant;
  /** How many wait for the one seat that holds the nominations, if these are only the first. */
  readonly total?: number | undefined;
};

/**
 * Reminds the holders of the given nominations, with at most one email per person per day, and anyone consulted who has
 * not answered. The `reminded` event is saved on condition that the nomination is unchanged.
 */
export async function sendReminders(
  deps: RemindDeps,
  nominations: readonly Nomination[],
  seat: PersonRole,
  { isStale = false, deadline, total }: RemindOptions = {},
): Promise<RemindResult> {
  const planned = await planReminders(deps, nominations);
  const { earlier, hasReachedLimit, unheld, due } = planned;
  const result = { count: 0, earlier, hasReachedLimit, unheld: unheld.length, hasPostponed: false };
  if (isStale) return result;

  await mapInBatches(unheld, (plan) => saveRecusals(deps, plan));
  const mailsByPlan = await buildReminderMails(deps, planned, total);
  const listMails = (plan: ReminderPlan) => mailsByPlan.get(plan) ?? [];
  const unsent = new Set(await excludeStoredMails(deps, due.flatMap(listMails)));
  // An email that several nominations share joins the transaction of the first.
  const takeMails = (plan: ReminderPlan) => listMails(plan).filter((mail) => unsent.delete(mail));

  const hasTime = (plan: ReminderPlan) => plan === due[0] || deadline === undefined || deps.clock.now() <= deadline;
  const recorded = (
    await mapInBatches(due, async (plan) => (hasTime(plan) ? recordReminder(deps, plan, seat, takeMails(plan)) : []))
  ).flat();
  if (recorded.length === 0) return result;

  // Not `sendQueued`, because the transaction that had a shared email may have lost a race.
  const mails = [...new Set(recorded.flatMap(listMails))];
  await deps.mailer.send(...mails);
  const records = await deps.mailRecords.findMany(mails.map(({ id }) => id));

  // The first in a vote's queue also records the reminder, but was not asked for.
  return {
    ...result,
    hasPostponed: records.some((record) => isPostponed(record)),
    count: recorded.filter((plan) => nominations.some(({ id }) => id === plan.nomination.id)).length,
  };
}

/** Builds the URL of the page that says what a reminder came to. */
export function buildOutcomeUrl(result: RemindResult, to: string | null): string {
  const { count, earlier, unheld, hasReachedLimit, hasPostponed } = result;
  if (count > 0) return deskReturnUrl(to, hasPostponed ? "reminderWaits" : "reminded");
  if (unheld > 0) return deskReturnUrl(to, "unheld");
  if (hasReachedLimit) return deskReturnUrl(to, "enough");
  return deskReturnUrl(to, earlier.length > 0 ? "before" : "changed", [...new Set(earlier.map(({ id }) => id))]);
}

/**
 * Builds the emails of each plan. A person has one for all plans, which also names the nominations that do not record
 * this reminder, or have none left.
 */
async function buildReminderMails(
  deps: RemindDeps,
  { due, spent, mailIdFor, hasExpiredDigest }: PlannedReminders,
  total: number | undefined,
): Promise<ReadonlyMap<ReminderPlan, readonly Mail[]>> {
  if (due.length === 0) return new Map();

  const named = [...(await mapInBatches(spent, (nomination) => planReminder(deps, nomination))).flat(), ...due];
  const people = new Map(due.flatMap((plan) => plan.people.map((person) => [person.id, person])));
  const units = await loadRevisingUnits(
    deps,
    named.map(({ work }) => work),
  );
  const mails = [...people.values()].map((to) => {
    const mail = manualReminderMail(
      { id: mailIdFor(to), to, publicUrl: deps.publicUrl, now: deps.clock.now(), units },
      named
        .filter((plan) => isAsked(plan, to.id))
        .map(({ work }) => ({ ...work, total, hasMore: total !== undefined })),
    );
    // Pages report an expired digest until a later email that is recorded under its reader has left.
    return hasExpiredDigest(to) ? { ...mail, about: [to.id] } : mail;
  });
  return new Map(due.map((plan) => [plan, [...mails.filter(({ to }) => isAsked(plan, to.personId)), ...plan.others]]));
}

const isAsked = ({ people }: ReminderPlan, personId: string): boolean => people.some(({ id }) => id === personId);

/** Saves the `reminded` event. Returns an empty list if the nomination has changed in the meantime. */
async function recordReminder(
  deps: RemindDeps,
  plan: ReminderPlan,
  seat: PersonRole,
  mails: readonly Mail[],
): Promise<ReminderPlan[]> {
  const { nomination: before, stage } = plan;
  const at = deps.clock.now();
  const remindedAt = [...(before.wait?.remindedAt ?? []), ...(wasRemindedToday(before, at) ? [] : [at])];
  const facts = { stage: stage.stage, organisation: stage.holder.organisationId };
  try {
    await saveEdit(deps, {
      before,
      after: { ...before, wait: { ...before.wait, remindedAt }, updatedAt: at },
      stage,
      events: [{ kind: "reminded", at, actor: actorFromSeat(seat), facts }],
      mails,
    });
    return [plan];
  } catch (error) {
    if (!(error instanceof StaleWrite)) throw error;
    return [];
  }
}

/** Stores the recusals that leave nobody to remind, so that the desk's pages show the cause. */
async function saveRecusals(deps: RemindDeps, { nomination, stage }: ReminderPlan): Promise<void> {
  if (!stage.recused?.length) return;
  try {
    const saved = await saveEdit(deps, { before: nomination, after: nomination, stage, events: [] });
    await recordStallOfStage(deps, saved, stage);
  } catch (error) {
    // The nomination has moved on, so these recusals no longer matter.
    if (!(error instanceof StaleWrite)) throw error;
  }
}
