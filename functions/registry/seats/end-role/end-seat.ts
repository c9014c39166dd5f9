import { type RefreshRecusalsDeps, refreshRecusalsOfPeople } from "#functions/nominations/stages/refresh-recusals.ts";
import type { Precondition } from "#functions/ports/registry/seat-log.ts";
import {
  refreshVoterChangesAtSeats,
  type VoterChangeDeps,
} from "#functions/votes/seats/changed-voters/refresh-voter-changes.ts";
import { type StallDeps, recordStallsAtSeats } from "#functions/work/stalls/record-stalls.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { SeatHolder } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { dayBefore, toLocalDate } from "#schemas/values/dates.ts";
import { seatEndedMail } from "./ending.mails.ts";

type EndSeatInput = {
  readonly holding: SeatHolder;
  /** Last day in the seat. Any past day means that the holder leaves immediately. */
  readonly until: LocalDate;
  readonly reason: string;
  readonly actor: Actor;
  readonly proposal?: Proposal;
  readonly precondition?: Precondition;
};

/**
 * Ends a seat without a successor and notifies the holder. Their earlier actions remain valid. Throws `IllegalMove` if
 * the seat has already ended or been handed over.
 */
export async function endSeat(
  deps: RefreshRecusalsDeps & StallDeps & VoterChangeDeps,
  { holding, until, reason, actor, proposal, precondition }: EndSeatInput,
): Promise<void> {
  const { registry, clock, mailer } = deps;
  const { person, role } = holding;
  const yesterday = dayBefore(toLocalDate(clock.now()));
  const lastDay = toLastDay(until, clock.now());

  const organisation = await registry.findOrganisation(role.organisationId);
  const mails = [seatEndedMail(role, organisation?.name ?? role.organisationId, person, lastDay)];
  const facts = {
    role: role.role,
    organisation: role.organisationId,
    from: person.id,
    fromName: person.name,
    until: lastDay,
    reason,
    ...(proposal && { proposal: proposal.id, proposedBy: proposal.by.name }),
  };

  await registry.endSeat(
    { ...role, until: lastDay },
    { actor, facts, proposal, mails, precondition, followUp: "changed-seat" },
  );

  await mailer.sendQueued(...mails);
  await refreshVoterChangesAtSeats(deps, [role]);
  await refreshRecusalsOfPeople(deps, [person.id]);
  if (lastDay === yesterday) await recordStallsAtSeats(deps, [role]);
}

/** What a holder did until yesterday stays valid, so no role ends earlier. */
export function toLastDay(until: LocalDate, now: Instant): LocalDate {
  const yesterday = dayBefore(toLocalDate(now));
  return until < yesterday ? yesterday : until;
}
