import { buildQuestionReminders } from "#functions/nominations/questions/question-reminders.ts";
import type { PendingStage } from "#functions/nominations/stages/waiting.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadAsked } from "#functions/who-may-act/asked/load-asked.ts";
import type { Work } from "#functions/who-may-act/asked/task.rules.ts";
import { withCurrentRecusals } from "#functions/who-may-act/recusals.ts";
import { manualReminderIds } from "#functions/work/digest/daily-digest.mails.ts";
import { findStageWork } from "#functions/work/kinds.rules.ts";
import { loadDossiers } from "#functions/work/records/load-dossiers.ts";
import { isRemindable } from "#functions/work/stalls/help.rules.ts";
import type { WaitDeps } from "#functions/work/stalls/load-waits.ts";
import type { Mail, MailRecord } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { applyReminderLimit } from "./reminder-limit.ts";

export type PlanDeps = WaitDeps & Pick<Deps, "links" | "publicUrl">;

export type PlannedReminders = {
  /** At least one recipient of each has had no reminder today. */
  readonly due: readonly ReminderPlan[];
  /** No eligible person holds these. */
  readonly unheld: readonly ReminderPlan[];
  /** Their reminders are used up. */
  readonly spent: readonly Nomination[];
  /** Today's emails about the nominations whose recipients have all been reminded already. */
  readonly earlier: readonly MailRecord[];
  /** True if a nomination has had its last reminder, even if that was today. */
  readonly hasReachedLimit: boolean;
  readonly mailIdFor: (person: Person) => string;
  readonly hasExpiredDigest: (person: Person) => boolean;
};

/** Sorts nominations by what a reminder can do for them. It writes nothing. */
export async function planReminders(deps: PlanDeps, nominations: readonly Nomination[]): Promise<PlannedReminders> {
  const remindable = (await loadDossiers(deps, nominations))
    .filter((dossier) => isRemindable(findStageWork(dossier, deps.clock.now())))
    .map(({ nomination }) => nomination);
  const { undelivered } = await deps.mailRecords.listLatestUndelivered(deps.clock.now());
  const { allowed, hasReachedLimit } = await applyReminderLimit(deps, remindable, undelivered);
  const plans = (await mapInBatches(allowed, (nomination) => planReminder(deps, nomination))).flat();
  const held = plans.filter(({ people }) => people.length > 0);
  const { idFor, recordsOf } = await loadTodaysReminders(deps, held);
  const isDue = (plan: ReminderPlan) => recordsOf(plan).includes(undefined);
  return {
    due: held.filter(isDue),
    unheld: plans.filter(({ people }) => people.length === 0),
    spent: remindable.filter(({ id }) => !allowed.some((one) => one.id === id)),
    earlier: held.flatMap((plan) => (isDue(plan) ? [] : recordsOf(plan).filter((record) => record !== undefined))),
    hasReachedLimit,
    mailIdFor: idFor,
    hasExpiredDigest: ({ id }) => undelivered.get(id)?.some(({ state }) => state === "expired") ?? false,
  };
}

/** A waiting nomination, the people to remind, and the emails to those consulted about it. */
export type ReminderPlan = PendingStage & {
  readonly work: Work;
  readonly people: readonly Person[];
  readonly others: readonly Mail[];
};

/** Plans the reminder for one nomination. Empty if its stage is missing or answered. */
export async function planReminder(deps: PlanDeps, nomination: Nomination): Promise<ReminderPlan[]> {
  const [found, [dossier]] = await Promise.all([
    deps.nominations.findStage(nomination.id, nomination.visit),
    loadDossiers(deps, [nomination]),
  ]);
  if (!found) return [];
  const stage = await withCurrentRecusals(deps, nomination, found);
  const work = findStageWork({ ...dossier, nomination, stage }, deps.clock.now());
  if (!work) return [];
  const day = toLocalDate(deps.clock.now()).replaceAll("-", "");
  const [{ responsible }, others] = await Promise.all([
    loadAsked(deps, work),
    buildQuestionReminders(deps, nomination, stage, day),
  ]);
  return [{ nomination, stage, work, people: responsible.map(({ person }) => person), others }];
}

/**
 * Looks up which reminders were already sent today. A bounced one may be sent again, since the address may have been
 * corrected.
 */
async function loadTodaysReminders(deps: PlanDeps, plans: readonly ReminderPlan[]) {
  const day = toLocalDate(deps.clock.now());
  const ids = plans.flatMap(({ people, others }) => [
    ...people.flatMap(({ id }) => manualReminderIds(id, day)),
    ...others.map(({ id }) => id),
  ]);
  const found = await deps.mailRecords.findMany([...new Set(ids)]);
  const records = new Map(found.map((record) => [record.id, record]));
  const idFor = ({ id }: Person): string => {
    const candidateIds = manualReminderIds(id, day);
    return candidateIds.find((mailId) => records.get(mailId)?.state !== "bounced") ?? candidateIds.at(-1) ?? "";
  };
  const recordsOf = ({ people, others }: ReminderPlan): (MailRecord | undefined)[] =>
    [...people.map(idFor), ...others.map(({ id }) => id)].map((id) => records.get(id));
  return { idFor, recordsOf };
}
