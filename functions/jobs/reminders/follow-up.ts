import type { Deps } from "#functions/ports/deps.ts";
import { findLastAskedRole, selectFirstEscalations } from "#functions/who-may-act/asked/escalate.ts";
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
  /** The records whose work has all been followed up, by `recordKey`. */
  readonly followedKeys: Set<string>;
};

export const createFindings = (): Findings => ({ news: new Map(), escalations: new Map(), followedKeys: new Set() });

const recordKey = ({ type, id }: { readonly type: WorkRecordType; readonly id: string }): string => `${type} ${id}`;

/** A record, with the id by which it is loaded again. */
export type FollowedRecord<Type extends WorkRecordType> = {
  readonly type: Type;
  readonly id: string;
  readonly unitId?: string;
  readonly record: WorkRecords[Type];
};

type RecordPointer = Omit<FollowedRecord<WorkRecordType>, "record"> & Pick<Escalation, "unassignableAt">;

/**
 * Applies the reminder policy to the work of one record: notes it for the digest or sends its own emails, and passes it
 * on from a silent party. Idempotent. Returns the number of emails.
 */
export async function followUp<Type extends WorkRecordType>(
  deps: ReminderDeps,
  findings: Findings,
  followed: FollowedRecord<Type>,
): Promise<number> {
  const { record, ...pointer } = followed;
  const now = deps.clock.now();
  // A vote can be shorter than a day, so its reminders do not wait for the morning.
  const maySend = isWorkingHour(now) || pointer.type === "session";

  let sentCount = 0;
  for (const work of listWork(pointer.type, record, now)) {
    if (maySend && work.isStage) await passOnIfSilent(deps, work);
    if (work.blockedBy) continue;

    // If nobody may do the work, somebody must be appointed first, and there is nobody to remind.
    const appointment = await findAppointmentWork(deps, work);
    if (appointment) {
      const unassignableAt = findResponsibleSeat(work)?.organisationId;
      noteWork(findings, { ...pointer, unassignableAt }, appointment, now);
      continue;
    }

    const escalatedTo = await findLastAskedRole(deps, work);
    noteWork(findings, pointer, { ...work, escalatedTo }, now);
    if (maySend) sentCount += await sendOwnMails(deps, followed, work, now);
  }
  findings.followedKeys.add(recordKey(pointer));
  return sentCount;
}

/** Sends the due emails of work that has emails of its own, and returns their number. */
async function sendOwnMails<Type extends WorkRecordType>(
  deps: ReminderDeps,
  { type, record }: FollowedRecord<Type>,
  work: Work,
  now: Instant,
): Promise<number> {
  const buildMails = ownMails[type]?.[work.kind];
  if (!buildMails) return 0;

  const number = countDueReminders({ reminders: work.deadline?.reminders ?? [] }, now);
  const isPassedOn = findPassOnTime(work, now) !== undefined;
  if (number === 0 && !isPassedOn) return 0;

  const round = { work, number, isPassedOn, ...(await loadAsked(deps, work)) };
  return sendNewMails(deps, await buildMails(deps, record, round));
}

function noteWork(findings: Findings, pointer: RecordPointer, work: ListedWork, now: Instant): void {
  noteNews(findings, work, now);
  noteEscalation(findings, pointer, work, now);
}

/** Notes, for each party that is asked to do the work, when it became news for their digest. */
function noteNews({ news }: Findings, work: ListedWork, now: Instant): void {
  for (const request of listRequests(work, now)) {
    const at = findNewsTime(request, now);
    if (at === undefined) continue;

    for (const party of request.responsible) {
      const key = "role" in party ? seatKey(party) : JSON.stringify(party);
      news.getOrInsert(key, { party, times: [] }).times.push(at);
    }
  }
}

/** Notes a pointer to work that the board lists as late, or that the desk or the administrators must do. */
function noteEscalation({ escalations }: Findings, pointer: RecordPointer, work: ListedWork, now: Instant): void {
  const { type: recordType, ...ids } = pointer;
  const { data: type } = Escalation.shape.type.safeParse(recordType);
  const key = `${work.kind} ${work.subject.id}`;
  if (!type || escalations.has(key)) return;

  // A province's lateness is its own affair, until the desk or the administrators are asked instead.
  const isLeftToProvince = work.nomination !== undefined && isProvincial(work.nomination) && !work.escalatedTo;
  const isListed = isLateWithoutStall(work, now) && !isLeftToProvince;
  const to = findEscalationRole(work);
  if (isListed || to) escalations.set(key, { type, ...ids, kind: work.kind, isListed, seenAt: now, ...(to && { to }) });
}

/** Returns the role that is asked to do the work, if its holders can find the work only through an escalation. */
function findEscalationRole(work: ListedWork): RoleName | undefined {
  const role = work.escalatedTo ?? findResponsibleSeat(work)?.role;
  if (role === "administrator") return role;

  // The desk's stages are in its own queues.
  return role === "desk" && !work.isStage && !work.isOptional ? role : undefined;
}

/** A scan of all nominations can span several sweeps, so a record that this one missed stays a while. */
const keepUnseenSeconds = 6 * 3_600;

/** Stores the first escalations of each kind and audience, those that this sweep found first. */
export async function saveEscalations(
  { clock, stalls }: Pick<Deps, "clock" | "stalls">,
  { escalations, followedKeys }: Findings,
): Promise<void> {
  const found = [...escalations.values()];
  const seenKeys = followedKeys.union(new Set(found.map(recordKey)));
  const isUnseen = (one: Escalation) =>
    addSeconds(one.seenAt, keepUnseenSeconds) > clock.now() && !seenKeys.has(recordKey(one));
  await stalls.updateEscalations((stored) => selectFirstEscalations([...found, ...stored.filter(isUnseen)]));
}
