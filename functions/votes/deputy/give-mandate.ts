import type { Mandate } from "../../../schemas/ballots/ballot-box.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { Session, Voter } from "../../../schemas/session.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import type { SeatingOutcome } from "../../ports/ballots.ts";
import type { World } from "../../ports/deps.ts";
import { askingDeputy } from "../ballot-link.ts";
import { candidatesOf } from "../../../schemas/rules/rounds.rules.ts";
import { deputyNamed, mandateEnded } from "../seats.mails.ts";
import { mayNotStandIn } from "../seats.rules.ts";
import { changeSeats, recusalsOf, type Seats } from "../seats.ts";
import type { DeputyForm, DeputyFormError } from "./deputy.rules.ts";

/** The mandate that stands now, or why there is none. */
type Named =
  | { readonly outcome: "named"; readonly mandate: Mandate }
  | { readonly outcome: "refused"; readonly error: DeputyFormError }
  | { readonly outcome: "already-cast" | "closed" | "seat-passed" };

/** Whom a member would name: who it is, and why that may not be. Writes nothing. */
export const judgeDeputy =
  (world: Pick<World, "clock" | "digester" | "random" | "registry">) =>
  async (
    { session, mandates }: Pick<Seats, "session" | "mandates">,
    member: Voter,
    form: DeputyForm,
  ): Promise<{ readonly mandate: Mandate; readonly error: DeputyFormError | undefined }> => {
    const { id: sessionId, round } = session;
    const known = await world.registry.personByEmail(form.email);
    const seats = known ? await world.registry.seatsOf(known.id, dayOf(world.clock.now())) : [];
    const mandate: Mandate = {
      sessionId,
      round,
      id: world.random.receipt().toLowerCase(),
      memberId: member.personId,
      deputyId: known?.id ?? `deputy-${world.digester(form.email).slice(0, 16)}`,
      ...form,
      recusedFrom: await recusalsOf(world)([member, ...seats], candidatesOf(session, round)),
    };
    const next = { ...mandate, personId: mandate.deputyId };
    const registered = seats.some(({ organisationId }) => organisationId === member.organisationId);
    const problem = mayNotStandIn({ session, member, next, mandates }, registered);
    return { mandate, error: problem && { field: "email", problem } };
  };

/**
 * Names a deputy for the round that is open, and mails both. Sent again it finds what stands; whoever
 * has voted meanwhile has voted.
 */
export const nameDeputy =
  (
    world: Pick<
      World,
      | "ballotBoxes"
      | "clock"
      | "digester"
      | "links"
      | "mailer"
      | "publicUrl"
      | "random"
      | "registry"
      | "seating"
      | "sessions"
    >,
  ) =>
  async (followed: Session, member: Voter, form: DeputyForm): Promise<Named> => {
    const named = await changeSeats(world)(followed, async (seats) => {
      const { session, seen } = seats;
      const seated = session.electorate.some(({ personId }) => personId === member.personId);
      if (!seated) return "seat-passed";
      const { mandate, error } = await judgeDeputy(world)(seats, member, form);
      if (error) return { error };
      const mails = toldOf(world, session, member, mandate);
      const outcome = await world.seating.name(mandate, world.clock.now(), seen, mails);
      if (outcome === "done") {
        await world.mailer.sendWritten(...mails);
        return { mandate };
      }
      if (outcome === "taken") return { error: { field: "email", problem: "is-deputy" } as const };
      if (outcome !== "stands") return outcome;
      const standing = await world.seating.deputy(session.id, session.round, member.personId);
      return standing ? { mandate: standing } : "closed";
    });
    if (typeof named === "string") return { outcome: named };
    if ("error" in named) return { outcome: "refused", error: named.error };
    return { outcome: "named", mandate: named.mandate };
  };

const toldOf = (
  world: Pick<World, "publicUrl">,
  session: Session,
  member: Voter,
  mandate: Mandate,
): Mail[] => [askingDeputy(world, session, member, mandate), deputyNamed(session, member, mandate)];

/** Gives a member the own vote back, unless the deputy has voted; the deputy's link is void then. */
export const endMandate =
  ({ seating, links, mailer, clock }: Pick<World, "clock" | "links" | "mailer" | "seating">) =>
  async (session: Session, member: Voter, mandate: Mandate): Promise<SeatingOutcome> => {
    const told = mandateEnded(session, mandate, { back: member.name });
    const outcome = await seating.takeBack(mandate, clock.now(), [told]);
    if (outcome !== "done") return outcome;
    const only = { personId: mandate.deputyId, purpose: "ballot" } as const;
    await links.void(session.id, "mandate-ended", only);
    await mailer.sendWritten(told);
    return outcome;
  };
