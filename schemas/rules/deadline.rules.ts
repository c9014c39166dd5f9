import { consultRules } from "../catalogue/consult-rules.ts";
import {
  type Fallback,
  maxReminders,
  type WaitParty,
  waitPolicies,
  type WaitPolicy,
} from "../catalogue/reminder-policy.ts";
import type { Decision } from "../decision.ts";
import type { Nomination } from "../nominations/nomination.ts";
import type { Instant, LocalDate } from "../primitives.ts";
import type { Season } from "../registry/registry.ts";
import { endOfDay, toLocalDate } from "../values/dates.ts";
import { type DeadlineExtension, isMoreTime, type WaitHistory } from "../values/wait.ts";
import { dueOfWait, dueAfterWorkingDays, workingDayStart } from "../values/working-days.ts";
import { findPausedDeadline, type PauseFields } from "./pauses.rules.ts";
import { isProvincial } from "./provincial.rules.ts";

/** A wait for one party. */
export type Wait = WaitHistory & {
  readonly party: WaitParty;
  readonly since: Instant;
  readonly due: Instant;
};

/** Everything that a page or an email says about a wait's deadline. */
export type DeadlineFacts = {
  /** Who must act now. */
  readonly party: WaitParty;
  readonly since: Instant;
  /** When this party was asked: `since`, or the last extension. */
  readonly askedAt: Instant;
  /** The deadline in force, which stays the same when it is missed. */
  readonly due: Instant;
  readonly originalDue: Instant;
  readonly extensions: readonly DeadlineExtension[];
  readonly isOverdue: boolean;
  /** The times of the automatic reminders, past and future. */
  readonly reminders: readonly Instant[];
  /** When and to whom the task passes if the party stays silent. */
  readonly passesOn: { readonly at: Instant; readonly to: Fallback } | undefined;
  readonly passedOn: WaitHistory["passedOn"];
  readonly lapsesAt: Instant | undefined;
};

/** Applies the reminder policy to a wait. For a nomination, call `nominationDeadline`. */
export function deadlineFacts(wait: Wait, now: Instant): DeadlineFacts {
  const { party, since, due, extensions = [], remindedAt = [], passedOn } = wait;
  const { remindOn, passOn, passesTo, lapseAfter }: WaitPolicy = waitPolicies[party];
  const askedAt = extensions.at(-1)?.at ?? since;
  const scheduled = remindOn.map((day) => workingDayStart(due, day)).filter((at) => at > askedAt);
  const allowed = [...scheduled, ...remindedAt].toSorted().slice(0, maxReminders);
  return {
    party,
    since,
    askedAt,
    due,
    originalDue: extensions[0]?.from ?? due,
    extensions: extensions.filter(({ from, to }) => from !== to),
    isOverdue: due < now,
    reminders: scheduled.filter((at) => allowed.includes(at)),
    passesOn:
      passesTo === undefined || passedOn?.to === "administrator"
        ? undefined
        : { at: workingDayStart(due, passOn), to: passesTo },
    passedOn,
    lapsesAt: lapseAfter === undefined ? undefined : dueAfterWorkingDays(due, lapseAfter),
  };
}

/** The fields of a nomination that determine its wait. List queries return all of them. */
export type WaitingNomination = PauseFields &
  Pick<Nomination, "allianceId" | "award" | "current" | "decisionId" | "due" | "route" | "since">;

/**
 * Returns the deadline facts of a submitted nomination's current wait, without any further read.
 * Undefined for a draft or a closed nomination, and while a pause stops its clock.
 *
 * @example
 * const facts = nominationDeadline(nomination, clock.now());
 * if (facts?.isOverdue) showMissed(facts.due, facts.originalDue, facts.passesOn);
 */
export function nominationDeadline(nomination: WaitingNomination, now: Instant): DeadlineFacts | undefined {
  const { state, since, due, wait } = nomination;
  if (due === undefined || state === "draft" || state === "closed") return undefined;

  const paused = findPausedDeadline(nomination);
  if (paused === "stopped") return undefined;

  const facts = deadlineFacts({ ...wait, party: awaitedParty(nomination), since, due }, now);
  if (paused === "last-day") return { ...facts, isOverdue: false, reminders: [], lapsesAt: due };

  // Nobody stands above a province's reviewer in the province's own season.
  const isFinal = facts.party === "reviewer" && isProvincial(nomination);
  return isFinal ? { ...facts, passesOn: undefined } : facts;
}

function awaitedParty(nomination: WaitingNomination): WaitParty {
  const { state, route, current, holder, decisionId, wait } = nomination;
  if (state === "returned") return "revision";
  if (route[current]?.name === "decision") return decisionId === undefined ? "desk" : "chairman";
  if (holder?.role === "desk") return "desk";
  if (holder?.role === "officer") return "bloc-leader";
  if (holder?.role === "cluster-voter" && wait?.passedOn) return "desk";
  return holder?.role === "cluster-voter" ? "cluster-leader" : "reviewer";
}

/** Returns the deadline facts of a draft, whose deadline is the end of its season. */
export const draftDeadline = (
  { createdAt }: Pick<Nomination, "createdAt">,
  { closes, rescheduledAt = createdAt }: Pick<Season, "closes" | "rescheduledAt">,
  now: Instant,
): DeadlineFacts =>
  deadlineFacts(
    { party: "officer", since: rescheduledAt > createdAt ? rescheduledAt : createdAt, due: endOfDay(closes) },
    now,
  );

type SignatureWait = Pick<Decision, "due" | "extensions" | "openedAt" | "remindedAt" | "reminderTimes">;

/** Lists when the desk reminded the signer by hand. */
export const listManualReminders = ({ remindedAt, reminderTimes }: SignatureWait): Instant[] =>
  reminderTimes ?? (remindedAt === undefined ? [] : [remindedAt]);

/** Leaves out the last reminder if only predecessors got it, which its day cannot show on the day of a hand-over. */
export function listRemindersOfSigners(
  decision: SignatureWait & Pick<Decision, "remindedIds">,
  signerIds: readonly string[],
): Instant[] {
  const times = listManualReminders(decision);
  const wentToOthers = decision.remindedIds?.every((id) => !signerIds.includes(id)) === true;
  return wentToOthers ? times.slice(0, -1) : times;
}

/**
 * Returns the deadline for a decision's signature. Earlier releases renewed `due` once it had passed, so it counts only
 * up to the original deadline or the last recorded extension.
 */
export function signatureDue({ openedAt, due = openedAt, extensions }: SignatureWait): Instant {
  const original = dueOfWait("decision", openedAt);
  return extensions?.at(-1)?.to ?? (due < original ? due : original);
}

/** Returns the deadline facts of a decision that awaits its signature. */
export function signatureDeadline(decision: SignatureWait, now: Instant): DeadlineFacts {
  const { openedAt: since, extensions } = decision;
  const wait = {
    since,
    due: signatureDue(decision),
    extensions,
    remindedAt: listManualReminders(decision),
  };
  return deadlineFacts({ ...wait, party: "chairman" }, now);
}

/** Returns the deadline facts of an objection that the desk has yet to answer. */
export const objectionDeadline = (since: Instant, now: Instant): DeadlineFacts =>
  deadlineFacts({ party: "desk", since, due: dueAfterWorkingDays(since, consultRules.objectionWorkingDays) }, now);

/**
 * Returns how many automatic reminders have fallen due. Used in an email's id, it sends each once, and only the latest
 * after an outage.
 */
export const countDueReminders = ({ reminders }: Pick<DeadlineFacts, "reminders">, now: Instant): number =>
  reminders.filter((at) => at <= now).length;

/**
 * The day from which a seat's reminders count, given each holder's first day. A successor's thus begin afresh, and the
 * earliest keeps a colleague who stays from getting a fourth. The deadline never follows, or a hand-over would buy
 * time.
 */
export const findHeldSince = (firstDays: readonly LocalDate[] = []): LocalDate | undefined => firstDays.toSorted()[0];

/** Leaves out the reminders that went to former holders. */
export const selectRemindersSince = (times: readonly Instant[] = [], heldSince: LocalDate = ""): Instant[] =>
  times.filter((at) => toLocalDate(at) >= heldSince);

/** Returns whether the present holders have had their last reminder, automatic or sent by hand. */
export function hasHadLastReminder(
  { reminders }: Pick<DeadlineFacts, "reminders">,
  byHand: readonly Instant[],
  now: Instant,
  heldSince: LocalDate | undefined,
): boolean {
  const sent = [...reminders.filter((at) => at <= now), ...byHand];
  return selectRemindersSince(sent, heldSince).length >= maxReminders;
}

/** Without `heldSince`, it knows of no new holders but those that the sweep has noted. */
export function hasNoReminderLeft(nomination: WaitingNomination, now: Instant, heldSince?: LocalDate): boolean {
  const { holder, wait } = nomination;
  const deadline = nominationDeadline(nomination, now);
  // A silent cluster leader remains the holder while the desk's own reminders run.
  if (holder?.role === "cluster-voter" && wait?.passedOn) return true;
  return hasHadLastReminder(deadline ?? { reminders: [] }, wait?.remindedAt ?? [], now, heldSince ?? wait?.heldSince);
}

/** Moves a nomination's deadline and records why. The task is then reported as new, even if the date stays the same. */
export function extendDeadline<Moved extends Pick<Nomination, "due" | "wait">>(
  nomination: Moved,
  extension: Omit<DeadlineExtension, "from">,
): Moved {
  const { to, reason } = extension;
  const { due: from = to, wait = {} } = nomination;
  const hasSameHolder = isMoreTime({ reason }) || reason === "vote-undecided";
  const extensions = [...(wait.extensions ?? []), { ...extension, from }];
  const { objectionSince, duplicateSince, council } = wait;
  const blocks = { ...(objectionSince && { objectionSince }), ...(duplicateSince && { duplicateSince }) };
  const kept = hasSameHolder ? wait : blocks;
  return { ...nomination, due: to, wait: { ...kept, ...(council && { council }), extensions } };
}
