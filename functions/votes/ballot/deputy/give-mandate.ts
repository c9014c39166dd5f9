import type { Deps } from "#functions/ports/deps.ts";
import type { SeatingOutcome } from "#functions/ports/votes/ballots.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { roundCandidates } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { buildDeputyNamedMail, buildMandateEndedMail } from "../../seats/seats.mails.ts";
import { findDeputyObstacle } from "../../seats/seats.rules.ts";
import { updateSeating, loadRecusals, type SeatingSnapshot } from "../../seats/seats.ts";
import { buildDeputyInvitation } from "../ballot-link.ts";
import type { DeputyForm, DeputyFormError } from "./deputy.rules.ts";

/** The member's current mandate, or why none was created. */
type NameDeputyResult =
  | { readonly outcome: "named"; readonly mandate: Mandate }
  | { readonly outcome: "refused"; readonly error: DeputyFormError }
  | { readonly outcome: "already-cast" | "closed" | "seat-passed" };

/** Builds the mandate for a proposed deputy and checks that the person is eligible. Writes nothing. */
export async function prepareMandate(
  deps: Pick<Deps, "clock" | "hasher" | "random" | "registry">,
  { session, mandates }: Pick<SeatingSnapshot, "session" | "mandates">,
  member: Voter,
  form: DeputyForm,
): Promise<{ readonly mandate: Mandate; readonly error: DeputyFormError | undefined }> {
  const { id: sessionId, round } = session;
  const person = await deps.registry.findPersonByEmail(form.email);
  const seats = person ? await deps.registry.listSeatsByPerson(person.id, toLocalDate(deps.clock.now())) : [];
  const deputyId = person?.id ?? `deputy-${deps.hasher(form.email).slice(0, 16)}`;

  const id = deps.random.receipt().toLowerCase();
  const deputy = { personId: deputyId, name: person?.name ?? form.name };
  const recusedFrom = await loadRecusals(deps, deputy, [member, ...seats], roundCandidates(session, round), session);
  const mandate: Mandate = { sessionId, round, id, memberId: member.personId, deputyId, ...form, recusedFrom };

  const next = { ...mandate, personId: mandate.deputyId };
  const isRegistered = seats.some(({ organisationId }) => organisationId === member.organisationId);
  const problem = findDeputyObstacle({ session, member, next, mandates }, isRegistered);
  return { mandate, error: problem && { field: "email", problem } };
}

/**
 * Names a member's deputy for the current round and emails both. Idempotent: a repeat returns the existing mandate.
 * Fails with `already-cast` if the member has voted in the meantime.
 */
export async function nameDeputy(
  deps: Pick<
    Deps,
    | "ballotBoxes"
    | "clock"
    | "hasher"
    | "links"
    | "mailer"
    | "publicUrl"
    | "random"
    | "registry"
    | "seating"
    | "sessions"
  >,
  linkSession: Session,
  member: Voter,
  form: DeputyForm,
): Promise<NameDeputyResult> {
  const result = await updateSeating(deps, linkSession, async (seats) => {
    const { session, seatingVersion } = seats;
    const holdsSeat = session.electorate.some(({ personId }) => personId === member.personId);
    if (!holdsSeat) return "seat-passed";

    const { mandate, error } = await prepareMandate(deps, seats, member, form);
    if (error) return { error };

    const mails = buildMandateMails(deps, session, member, mandate);
    const outcome = await deps.seating.appointDeputy(mandate, deps.clock.now(), seatingVersion, mails);
    if (outcome === "done") {
      await deps.mailer.sendQueued(...mails);
      return { mandate };
    }
    if (outcome === "taken") return { error: { field: "email", problem: "is-deputy" } as const };
    if (outcome !== "unchanged") return outcome;
    const existing = await deps.seating.findMandate(session.id, session.round, member.personId);
    return existing ? { mandate: existing } : "closed";
  });
  if (typeof result === "string") return { outcome: result };
  if ("error" in result) return { outcome: "refused", error: result.error };
  return { outcome: "named", mandate: result.mandate };
}

const buildMandateMails = (
  deps: Pick<Deps, "publicUrl">,
  session: Session,
  member: Voter,
  mandate: Mandate,
): Mail[] => [buildDeputyInvitation(deps, session, member, mandate), buildDeputyNamedMail(session, member, mandate)];

/**
 * Withdraws a member's deputy, revokes the deputy's link and notifies the deputy. Changes nothing if the deputy has
 * already voted.
 */
export async function withdrawDeputy(
  { seating, links, mailer, clock }: Pick<Deps, "clock" | "links" | "mailer" | "seating">,
  session: Session,
  member: Voter,
  mandate: Mandate,
): Promise<SeatingOutcome> {
  const mail = buildMandateEndedMail(session, mandate, { back: member.name });
  const ballotLinks = await links.listUnrevoked(session.id, "ballot");
  const linkHashes = ballotLinks.filter(({ personId }) => personId === mandate.deputyId).map(({ hash }) => hash);
  const outcome = await seating.revokeMandate(mandate, clock.now(), [mail], linkHashes);
  if (outcome !== "done") return outcome;

  await mailer.sendQueued(mail);
  return outcome;
}
