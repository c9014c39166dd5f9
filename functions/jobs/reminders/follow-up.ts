import type { Deps } from "#functions/ports/deps.ts";
import { loadAsked } from "#functions/who-may-act/asked/load-asked.ts";
import {
  findNewsTime,
  findPassOnTime,
  type ListedWork,
  listRequests,
  findResponsibleSeat,
  isLateWithoutStall,
  type Work,
} from "#functions/who-may-act/asked/task.rules.ts";
import { listWork } from "#functions/work/kinds.rules.ts";
import { maxEscalationsPerType } from "#functions/work/records/load-escalated.ts";
import { findAppointmentWork } from "#functions/work/records/unassignable-work.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { countDueReminders } from "#schemas/rules/deadline.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { isWorkingHour } from "#schemas/values/working-days.ts";
import { Escalation } from "#schemas/work/escalation.ts";
import { type Party, seatKey } from "#schemas/work/obligation.ts";
import type { WorkRecords, WorkRecordType } from "#schemas/work/work-records.ts";
import { ownMails } from "./own-mails.ts";
import { passOnIfSilent } from "./pass-on.ts";
import type { ReminderDeps } from "./reminder-round.ts";
import { sendNewMails } from "./send-new-mails.ts";

/** What a sweep collects while it follows up work, to act on at its end. */
export type Findings = {
  /** The parties for whom a digest may be due, with the times of their news. */
  readonly news: Map<string, { readonly party: Party; readonly times: Instant[] }>;
  readonly escalations: Map<string, Escalation>;
};

/** A record, with the id by which it is loaded again. */
export type FollowedRecord<Type extends WorkRecordType> = {
  readonly type: Type;
  readonly id: string;
  readonly unitId?: string;
  readonly record: WorkRecords[Type];
};

/**
 * Applies the reminder policy to the work of one record: notes it for the digest or sends its own emails, and passes it
 * on from a silent party. Idempotent. Returns the number of emails.
 */
export async function followUp<Type extends WorkRecordType>(
  deps: ReminderDeps,
  findings: Findings,
  { record, ...pointer }: FollowedRecord<Type>,
): Promise<number> {
  const { type } = pointer;
  const now = deps.clock.now();
  // A vote can be shorter than a day, so its reminders do not wait for the morning.
  const maySend = isWorkingHour(now) || type === "session";
  let sent = 0;
  for (const work of listWork(type, record, now)) {
    if (maySend && work.isStage) await passOnIfSilent(deps, work);
    if (work.blockedBy) continue;
    const appointment = await findAppointmentWork(deps, work);
    if (appointment) {
      const unassignableAt = findResponsibleSeat(work)?.organisationId;
      noteWork(findings, { ...pointer, unassignableAt }, appointment, now);
      continue;
    }
    const escalatedTo = await findLastAskedRole(deps, work);
    noteWork(findings, pointer, { ...work, escalatedTo }, now);
    const buildMails = ownMails[type]?.[work.kind];
    const number = countDueReminders({ reminders: work.deadline?.reminders ?? [] }, now);
    const isPassedOn = findPassOnTime(work, now) !== undefined;
    if (!buildMails || !maySend || (number === 0 && !isPassedOn)) continue;
    const round = { work, number, isPassedOn, ...(await loadAsked(deps, work)) };
    sent += await sendNewMails(deps, await buildMails(deps, record, round));
  }
  return sent;
}

/** Undefined while only those responsible are asked. */
async function findLastAskedRole(deps: ReminderDeps, work: Work): Promise<RoleName | undefined> {
  if (work.isStage || !work.takesOver) return work.deadline?.passedOn?.to;
  const { responsible, successors } = await loadAsked(deps, work);
  const role = (successors[0] ?? responsible[0])?.role?.role;
  return work.takesOver.some(({ seat }) => seat.role === role) ? role : undefined;
}

function noteWork(
  { news, escalations }: Findings,
  { type, ...ids }: Omit<FollowedRecord<WorkRecordType>, "record"> & Pick<Escalation, "unassignableAt">,
  work: ListedWork,
  now: Instant,
): void {
  for (const request of listRequests(work, now)) {
    const at = findNewsTime(request, now);
    if (at === undefined) continue;
    for (const party of request.responsible) {
      const key = "role" in party ? seatKey(party) : JSON.stringify(party);
      const entry = news.get(key) ?? { party, times: [] };
      entry.times.push(at);
      news.set(key, entry);
    }
  }
  const isListed = isLateWithoutStall(work, now) && !(work.nomination && isProvincial(work.nomination));
  const role = work.escalatedTo ?? findResponsibleSeat(work)?.role;
  // The desk's stages are in its own queues.
  const to = role === "administrator" || (role === "desk" && !work.isStage && !work.isOptional) ? role : undefined;
  const { data: known } = Escalation.shape.type.safeParse(type);
  const key = `${work.kind} ${work.subject.id}`;
  if (known && (isListed || to) && !escalations.has(key))
    escalations.set(key, { type: known, ...ids, isListed, seenAt: now, ...(to && { to }) });
}

/** A scan of all nominations can span several sweeps, so a record that this one missed stays a while. */
const keepUnseenSeconds = 6 * 3_600;

/** Stores the first escalations of each type and audience, those that this sweep found first. */
export async function saveEscalations(
  { clock, stalls }: Pick<Deps, "clock" | "stalls">,
  { escalations }: Findings,
): Promise<void> {
  const found = [...escalations.values()];
  const stored = await stalls.listEscalations();
  const unseen = stored.filter(
    ({ id, seenAt }) => addSeconds(seenAt, keepUnseenSeconds) > clock.now() && !found.some((one) => one.id === id),
  );
  const lists = Map.groupBy([...found, ...unseen], (one) => `${one.type} ${one.to} ${one.isListed}`);
  const kept = [...lists.values()].flatMap((list) => list.slice(0, maxEscalationsPerType + 1));
  if (kept.length + stored.length > 0) await stalls.saveEscalations(kept);
}
