import { refreshRecusalsOfPeople } from "#functions/nominations/stages/refresh-recusals.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PhoneChange, SeatChangeContext } from "#functions/ports/registry/seat-log.ts";
import {
  refreshVoterChangesAtSeats,
  type VoterChangeDeps,
} from "#functions/votes/seats/changed-voters/refresh-voter-changes.ts";
import { inviteAtNewAddress } from "#functions/votes/seats/invite-at-new-address.ts";
import type { DailyDigestDeps } from "#functions/work/digest/send-daily-digest.ts";
import { affiliationsOfCorrection, withAffiliations } from "#schemas/rules/registry/affiliations.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { resendPendingWork } from "./forward-pending-work.ts";
import { type PersonCorrection, recordCorrectedMails } from "./people.mails.ts";
import { type ReissueDeps, resendMovedLinks } from "./resend-moved-links.ts";

/** Stores a correction of a person's record and queues the notification emails to the old and the new address. */
export function saveCorrection(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  correction: PersonCorrection,
  audit: Omit<SeatChangeContext<never>, "facts" | "mails"> & { readonly phoneChange?: PhoneChange | undefined },
): Promise<void> {
  const { was, now, reason } = correction;
  const facts = {
    person: now.id,
    fromName: was.name,
    fromEmail: was.email,
    toName: now.name,
    email: now.email,
    reason,
    ...(audit.proposal && { proposal: audit.proposal.id }),
  };
  const mails = recordCorrectedMails(correction);
  const { actor, proposal } = audit;
  const affiliations =
    actor.kind === "person"
      ? affiliationsOfCorrection({
          personId: now.id,
          was,
          now,
          by: proposal?.by.personId ?? actor.personId,
          approvedBy: proposal && actor.personId,
          day: toLocalDate(clock.now()),
        })
      : [];
  return registry.saveEdit(
    { people: [withAffiliations(now, affiliations)] },
    { kind: "corrected", facts, mails, followUp: was.email === now.email ? undefined : "changed-address", ...audit },
  );
}

type FollowUpDeps = DailyDigestDeps & Pick<Deps, "decisions" | "hasher" | "links" | "mode" | "seatChanges">;

/** Sends the emails that `saveCorrection` queued, and refreshes the person's work. Idempotent. */
export async function followUpOnCorrection(deps: FollowUpDeps, correction: PersonCorrection): Promise<void> {
  await deps.mailer.sendQueued(...recordCorrectedMails(correction));
  await refreshCorrectedWork(deps, correction);
}

/**
 * Refreshes a corrected person's recusals. If the address changed, also resends all pending requests to the new one,
 * because links sent to the old one are void. Idempotent.
 */
export async function refreshCorrectedWork(
  deps: FollowUpDeps,
  { was, now, occasion }: PersonCorrection,
): Promise<void> {
  await refreshRecusalsOfPeople(deps, [now.id]);
  if (was.email === now.email) return;
  const seats = await deps.registry.listSeatsByPerson(now.id, toLocalDate(deps.clock.now()));
  await refreshVoterChangesAtSeats(deps, seats);
  for (const seat of seats) await resendPendingWork(deps, seat, now, `c${occasion}`);
  await inviteAtNewAddress(deps, now.id, occasion);
  await resendMovedLinks(deps, now, was.email);
  await deps.mailRecords.resolveBounces(now.id);
}

/**
 * Finishes a change of address. Every request that still has its link at the former address gets a new one, reviews and
 * signatures included.
 */
export async function finishAddressChange(deps: ReissueDeps & VoterChangeDeps, eventNumber: string): Promise<void> {
  const { person: personId, fromEmail } = (await deps.seatChanges.findEvent(Number(eventNumber)))?.facts ?? {};
  const person = personId === undefined ? undefined : await deps.registry.findPerson(personId);
  if (!person || fromEmail === undefined || fromEmail === person.email) return;

  const seats = await deps.registry.listSeatsByPerson(person.id, toLocalDate(deps.clock.now()));
  await refreshVoterChangesAtSeats(deps, seats);
  await inviteAtNewAddress(deps, person.id, `e${eventNumber}`);
  await resendMovedLinks(deps, person, fromEmail);
}
