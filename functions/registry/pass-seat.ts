import type { SigningForm } from "../../schemas/catalogue/signing-forms.ts";
import type { Actor } from "../../schemas/event.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Person, Seat } from "../../schemas/registry.ts";
import type { SeatProposal } from "../../schemas/seat-change.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { Telling } from "../nominations/tell-today.ts";
import { passSeatsOn } from "../votes/pass-seats-on.ts";
import type { World } from "../ports/deps.ts";
import type { SeatHolder } from "../ports/registry.ts";
import type { Precondition } from "../ports/seat-log.ts";
import { endedBefore, heldNext } from "./hand-over/hand-over.rules.ts";
import { type PassedOn, passWorkOn } from "./pass-work-on.ts";
import { seatChanged } from "./seat-changes.mails.ts";

/** A seat that has just passed; `occasion` is the same for a repeat, and for nothing else of the day. */
type Passed = {
  readonly seat: Seat;
  readonly from: Person;
  readonly next: Person;
  readonly by: string;
  readonly occasion: string;
};

/** A holding that goes to the next person today: by what right, and by whose word. */
type Passing = {
  readonly holding: SeatHolder;
  readonly next: Person;
  readonly signsAs: SigningForm | undefined;
  readonly actor: Actor;
  /** Whoever had a part in it besides whoever leaves. */
  readonly givenBy: readonly string[];
  readonly proposal?: SeatProposal;
  readonly precondition?: Precondition;
  /** The same as for what follows. */
  readonly occasion: string;
};

/** Writes that a seat passes from today on, with the mails to both people. Throws `IllegalMove` when it was passed on before. */
export const passSeat =
  (world: Pick<World, "clock" | "registry">) =>
  async ({ holding, next, signsAs, givenBy, occasion, ...word }: Passing): Promise<void> => {
    const today = dayOf(world.clock.now());
    const { person, role } = holding;
    const { proposal } = word;
    const held = heldNext(role, { personId: next.id, signsAs, givenBy: [...givenBy] }, today);
    const facts = {
      ...seatFacts(role, person, next),
      ...(signsAs !== undefined && { signsAs }),
      ...(proposal && { proposal: proposal.id, proposedBy: proposal.by.name }),
    };
    const mails = await mailsToBoth(world, { seat: role, from: person, next, occasion });
    const told = { ...word, facts, mails };
    await world.registry.handOver(endedBefore(role, today), held, next, told);
  };

const mailsToBoth = async (
  { registry, clock }: Pick<World, "clock" | "registry">,
  passed: Omit<Passed, "by">,
): Promise<Mail[]> => {
  const { organisationId } = passed.seat;
  const body = await registry.organisation(organisationId);
  const day = dayOf(clock.now());
  return seatChanged({ ...passed, organisation: body?.name ?? organisationId, day });
};

/** How the log of seats names a change. */
export const seatFacts = (
  { role, organisationId }: Seat,
  from: Pick<Person, "id" | "name"> | undefined,
  { id, name, email }: Person,
): Readonly<Record<string, string>> => ({
  role,
  organisation: organisationId,
  ...(from && { from: from.id, fromName: from.name }),
  to: id,
  toName: name,
  email,
});

/**
 * What follows from a seat that has passed: both people are told, and whoever has it now is asked for
 * everything that waits for it. Safe to repeat.
 */
export const followPassing =
  (world: Telling & Pick<World, "ballotBoxes" | "decisions" | "seating">) =>
  async ({ seat, from, next, by, occasion }: Passed): Promise<PassedOn> => {
    await world.mailer.send(...(await mailsToBoth(world, { seat, from, next, occasion })));
    const work = await passWorkOn(world)(seat, next);
    await passSeatsOn(world)({ seat, from: from.id, next, by });
    return work;
  };
