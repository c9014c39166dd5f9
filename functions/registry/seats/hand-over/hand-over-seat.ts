import { refreshRecusalsOfPeople } from "#functions/nominations/stages/refresh-recusals.ts";
import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { MailboxPassing, Precondition } from "#functions/ports/registry/seat-log.ts";
import { handOverSeatInSessions } from "#functions/votes/seats/hand-over-seats.ts";
import { sendDailyDigestToNewHolder } from "#functions/work/digest/tell-new-holder.ts";
import type { SigningCapacity } from "#schemas/catalogue/documents/signing-capacities.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Person, Seat, SeatHolder } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import type { HandOverFacts } from "#schemas/registry/seat-event-facts.ts";
import { canBeHandedOver } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { finishSeatChange, type FinishSeatDeps } from "../finish-seat-change.ts";
import { handOverMails } from "../seat-changes.mails.ts";
import { loadUnsignedDecisions, maxRequestsPerPage } from "../send-signing-requests.ts";
import { termEndingBefore, successorTerm } from "./hand-over.rules.ts";

/** A hand-over that has just been stored. `occasion` is its idempotency key, unique among that day's hand-overs. */
type CompletedHandOver = {
  readonly seat: Seat;
  readonly from: Person;
  readonly next: Person;
  readonly by: string;
  readonly occasion: string;
};

/** A hand-over taking effect today: the outgoing holder, the successor and who authorised it. */
type HandOverInput = {
  readonly holding: SeatHolder;
  readonly next: Person;
  readonly signsAs: SigningCapacity | undefined;
  readonly actor: Actor;
  /** Ids of the people who had a part in the appointment, other than the outgoing holder. */
  readonly givenBy: readonly string[];
  readonly proposal?: Proposal;
  readonly precondition?: Precondition;
  readonly mailbox?: MailboxPassing | undefined;
  /** Idempotency key; the follow-up must use the same one. */
  readonly occasion: string;
};

/**
 * Stores the hand-over of a seat, effective today, and queues the emails to both people. Throws `IllegalMove` if the
 * seat was already handed over, or if the term is a stand-in's.
 */
export async function handOverSeat(
  deps: Pick<Deps, "clock" | "publicUrl" | "registry">,
  { holding, next, signsAs, givenBy, occasion, ...audit }: HandOverInput,
): Promise<void> {
  const today = toLocalDate(deps.clock.now());
  const { person, role } = holding;
  if (!canBeHandedOver(role)) throw new IllegalMove(`Person ${person.id} only stands in as ${role.role}`);

  const { proposal } = audit;
  const nextTerm = successorTerm(role, { personId: next.id, signsAs, givenBy: [...givenBy] }, today);
  const facts = {
    ...seatChangeLogFacts(role, person, next),
    ...(signsAs !== undefined && { signsAs }),
    ...(proposal && { proposal: proposal.id, proposedBy: proposal.by.name }),
  };
  const mails = await buildHandOverMails(deps, { seat: role, from: person, next, occasion });
  const auditWithMails = { ...audit, facts, mails, followUp: "changed-seat" } as const;
  await deps.registry.handOverSeat(termEndingBefore(role, today), nextTerm, next, auditWithMails);
}

async function buildHandOverMails(
  { registry, clock, publicUrl }: Pick<Deps, "clock" | "publicUrl" | "registry">,
  handOver: Omit<CompletedHandOver, "by">,
): Promise<Mail[]> {
  const { organisationId } = handOver.seat;
  const organisation = await registry.findOrganisation(organisationId);
  const day = toLocalDate(clock.now());
  return handOverMails({ ...handOver, organisation: organisation?.name ?? organisationId, day, publicUrl });
}

export const seatChangeLogFacts = (
  { role, organisationId }: Seat,
  from: Pick<Person, "id" | "name"> | undefined,
  { id, name, email }: Person,
): HandOverFacts => ({
  role,
  organisation: organisationId,
  ...(from && { from: from.id, fromName: from.name }),
  to: id,
  toName: name,
  email,
});

/** How many waiting nominations and decisions a successor was sent, and how many are `left` to the sweep. */
type ForwardedWork = { readonly asked: number; readonly left: number };

/**
 * Runs the follow-up of a hand-over: notifies both people and moves the seat's pending work to the successor.
 * Idempotent.
 */
export async function followUpOnHandOver(
  deps: FinishSeatDeps & Pick<Deps, "ballotBoxes" | "seating">,
  { seat, from, next, by, occasion }: CompletedHandOver,
): Promise<ForwardedWork> {
  // Together, so that they share their reads.
  const [waitingCount, mails] = await Promise.all([
    countWaitingWork(deps, seat),
    buildHandOverMails(deps, { seat, from, next, occasion }),
    refreshRecusalsOfPeople(deps, [from.id, next.id]),
  ]);
  await deps.mailer.send(...mails);
  await sendDailyDigestToNewHolder(deps, next, [seat]);

  // The finisher lists the changed voters from the sessions' hand-overs, so these come first.
  await handOverSeatInSessions(deps, { seat, from: from.id, next, by });
  const left = await finishSeatChange(deps, { kind: "passed", seat, newHolderId: next.id }, maxRequestsPerPage);

  return { asked: waitingCount - left, left };
}

async function countWaitingWork(deps: Pick<Deps, "decisions" | "nominations">, seat: Seat): Promise<number> {
  const listHeld = (isVote: boolean) => listAllPages((cursor) => deps.nominations.listByHolder(seat, cursor, isVote));
  const lists = await Promise.all([listHeld(false), listHeld(true), loadUnsignedDecisions(deps, seat)]);
  return lists.flat().length;
}
