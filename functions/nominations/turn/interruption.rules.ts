import { duplicateWorkingDays, scoreCorrectionWorkingDays } from "#schemas/catalogue/reminder-policy.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import type { Decision } from "#schemas/decision.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { awaitsUnblocking, isDuplicate } from "#schemas/rules/blocks.rules.ts";
import { deadlineFacts, objectionDeadline } from "#schemas/rules/deadline.rules.ts";
import { findPause } from "#schemas/rules/pauses.rules.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { administratorSeat, type Deadline, deskSeat } from "#schemas/work/obligation.ts";
import { isSecondScorer } from "../scores/correction/score-correction.rules.ts";

/** Other work that a stage must wait for. Its task and the dossier's turn both read it. */
export type Interruption = {
  readonly kind: "duplicate" | "freeze" | "objection" | "other-awardee" | "refusal" | "score" | "tie" | "vote-obstacle";
  /** The dossier whose score is being corrected. Its whole bloc waits, so it may be another than the interrupted one. */
  readonly subject?: ListedNomination;
  /** It belongs to the first in which somebody may act. Empty if an earlier release did not store who was asked. */
  readonly seats: readonly Seat[];
  /** Set if only those holders may act who were sent a link. */
  readonly askedIds?: readonly string[] | undefined;
  /** Set if nobody may do it in their own case. */
  readonly excludesOwnCase?: true;
  /** Set if it needs a second person, whom the seat alone does not identify. */
  readonly isSecondPerson?: (person: Person) => boolean;
  readonly since: Instant;
  readonly deadline: Deadline | undefined;
};

type TimedInterruption = Interruption & { readonly deadline: Deadline };

type Dossier = { readonly nomination: ListedNomination; readonly decision?: Decision | undefined };

const decidedByDesk = { seats: [deskSeat, administratorSeat], excludesOwnCase: true } as const;

/** Finds what ends a dossier's own block. Of several, the one that is due first is named. */
export function findOwnInterruption(dossier: Dossier, now: Instant): Interruption | undefined {
  const { nomination } = dossier;
  const all = [
    findObjection(nomination, now),
    findDuplicate(dossier, now),
    findProposedRefusal(nomination, now),
    findFreeze(nomination),
  ].filter((one) => one !== undefined);

  const timed = all.filter((one): one is TimedInterruption => one.deadline !== undefined);
  return timed.toSorted((a, b) => a.deadline.due.localeCompare(b.deadline.due))[0] ?? all[0];
}

function findObjection({ objected, wait }: ListedNomination, now: Instant): Interruption | undefined {
  if (objected === undefined) return undefined;

  // `objectionSince` may remain from an earlier hold.
  const oldestUnanswered = wait?.objectionSince ?? objected;
  return describeObjection(oldestUnanswered > objected ? oldestUnanswered : objected, now);
}

/** `since` is the time of the oldest unanswered objection. */
export function describeObjection(since: Instant, now: Instant): TimedInterruption {
  return { ...decidedByDesk, kind: "objection", since, deadline: objectionDeadline(since, now) };
}

/** Once its decision is approved, a duplicate stops nothing and cannot be closed. */
export function findDuplicate({ nomination, decision }: Dossier, now: Instant): Interruption | undefined {
  if (nomination.state !== "in-stage" || !isDuplicate(nomination) || !awaitsUnblocking(nomination)) return undefined;
  if (decision?.approval && !decision.cancelled) return undefined;

  const since = nomination.wait?.duplicateSince ?? nomination.since;
  const due = dueAfterWorkingDays(since, duplicateWorkingDays);
  return { ...decidedByDesk, kind: "duplicate", since, deadline: deadlineFacts({ party: "desk", since, due }, now) };
}

/** If nobody can give the second approval, the desk must follow it up, and no deadline runs. */
export function findProposedRefusal({ refusal, state }: ListedNomination, now: Instant): Interruption | undefined {
  if (!refusal || state === "closed") return undefined;

  const { at: since, approvers = [], lacksApprover } = refusal;
  if (lacksApprover) return { ...decidedByDesk, kind: "refusal", since, deadline: undefined };

  return {
    kind: "refusal",
    seats: approvers.map(({ role, organisationId }) => ({ role, organisationId })),
    askedIds: approvers.map(({ personId }) => personId),
    since,
    deadline: toDeadline(dueAfterWorkingDays(since, seatRules.workingDaysToAgree), now),
  };
}

export function findScoreCorrection(nomination: ListedNomination, now: Instant): Interruption | undefined {
  const { proposedScore, allianceId } = nomination;
  if (!proposedScore) return undefined;

  const since = proposedScore.at;
  const due = dueAfterWorkingDays(since, scoreCorrectionWorkingDays);
  return {
    kind: "score",
    subject: nomination,
    seats: listScoreConfirmerSeats(allianceId),
    excludesOwnCase: true,
    isSecondPerson: (person) => isSecondScorer(nomination, person),
    since,
    deadline: deadlineFacts({ party: "score-confirmer", since, due }, now),
  };
}

export function listScoreConfirmerSeats(allianceId: string): Seat[] {
  return [{ role: "reviewer", organisationId: allianceId }, deskSeat, administratorSeat];
}

/** A freeze lasts as long as an inquiry outside the system, so it has no deadline. */
export function findFreeze(nomination: ListedNomination): Interruption | undefined {
  const { frozen } = nomination;
  if (!frozen || !awaitsUnblocking(nomination)) return undefined;
  return { ...decidedByDesk, kind: "freeze", since: frozen.violationFoundAt ?? frozen.at, deadline: undefined };
}

/** Nobody can sign until the desk ends an awardee's block, or drafts again without the name. */
export function describeBlockedDecision({ openedAt }: Decision): Interruption {
  return { kind: "other-awardee", seats: [deskSeat], since: openedAt, deadline: undefined };
}

/**
 * A cluster's leader has no task while no flag is left for a dossier, or too few members may vote on it. The desk must
 * remove the obstacle or end the dossier, by the stage's deadline. The sweep moves a bloc's dossier to its reviewer.
 */
export function findVoteObstacle(
  nomination: ListedNomination,
  stageDeadline: Deadline | undefined,
): Interruption | undefined {
  if (findPause(nomination) !== "vote-obstacle") return undefined;

  // The administrators have this task from the start, so it never passes on.
  const deadline = stageDeadline && { ...stageDeadline, passesOn: undefined };
  return { ...decidedByDesk, kind: "vote-obstacle", since: nomination.since, deadline };
}

/** Finds the tie that a chair has been asked to break. It interrupts every dossier on the vote's list. */
export function findTie(session: SessionSummary | undefined, now: Instant): TimedInterruption | undefined {
  if (session?.state !== "tied" || !session.chairWait || session.chairDecision) return undefined;

  const { chairId, seat, since = session.closesAt, due, lapsed } = session.chairWait;
  if (lapsed !== undefined) return undefined;

  return {
    kind: "tie",
    seats: seat ? [seat] : [],
    askedIds: chairId === undefined ? undefined : [chairId],
    since,
    deadline: toDeadline(due, now),
  };
}

const toDeadline = (due: Instant, now: Instant): Deadline => ({ due, isOverdue: due < now });

/** The fields of the obligation that ends an interruption. */
export function aboutInterruption({ seats, since, deadline }: Interruption) {
  const successors = seats.slice(1).map((seat) => ({ seat }));
  return { responsible: seats.slice(0, 1), takesOver: successors, since, deadline };
}
