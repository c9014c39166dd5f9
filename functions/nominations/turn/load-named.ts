import type { Deps } from "#functions/ports/deps.ts";
import { namePeople } from "#functions/who-may-act/asked/task.rules.ts";
import { isBarredAtDesk } from "#functions/who-may-act/own-case.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole, Seat } from "#schemas/registry/registry.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { type Deadline, seatKey } from "#schemas/work/obligation.ts";
import type { Interruption } from "./interruption.rules.ts";
import type { NamedTurn, Turn } from "./turn.rules.ts";

type NamingDeps = Pick<Deps, "clock" | "registry">;

/**
 * Gives an interrupted turn to the first of its seats in which somebody may act. Any other turn yields undefined, and
 * costs no read. `offices` are today's seats except the officers', if the caller has them.
 */
export async function loadNamedInterruption(
  deps: NamingDeps,
  nomination: ListedNomination,
  turn: Turn | undefined,
  offices?: readonly PersonRole[],
): Promise<NamedTurn | undefined> {
  const interruption = turn?.interruption;
  if (!interruption) return undefined;

  const line = await Promise.all(
    interruption.seats.map((seat) => loadSeat(deps, { nomination, interruption }, seat, offices)),
  );
  const named = line.find(({ asked }) => asked.length > 0) ?? line.find(({ holders }) => holders.length > 0) ?? line[0];
  if (!named) return undefined;

  const { seat, organisation, asked, holders } = named;
  const successor = line.slice(line.indexOf(named) + 1).find((later) => later.asked.length > 0);
  const deadline = turn.deadline && withSuccessor(turn.deadline, successor?.seat);
  return { turn: { ...turn, seat, deadline }, organisation, people: namePeople(asked, holders) };
}

/** Work passes from a silent seat to the next in which somebody may act. The administrators are the last. */
function withSuccessor(deadline: Deadline, successor: Seat | undefined): Deadline {
  const { passesOn, passedOn } = deadline;
  const to = successor?.role === "desk" ? "desk" : "administrator";
  return { ...deadline, passesOn: passesOn && { ...passesOn, to }, passedOn: passedOn && { ...passedOn, to } };
}

async function loadSeat(
  deps: NamingDeps,
  { nomination, interruption }: { readonly nomination: ListedNomination; readonly interruption: Interruption },
  seat: Seat,
  offices: readonly PersonRole[] | undefined,
) {
  const { clock, registry } = deps;
  const { subject = nomination, askedIds, excludesOwnCase, isSecondPerson } = interruption;
  const today = toLocalDate(clock.now());

  const loadHolder = async (role: PersonRole) => {
    const [person, seats] = await Promise.all([
      registry.findPerson(role.personId),
      excludesOwnCase && registry.listSeatsByPerson(role.personId, today),
    ]);
    if (!person) return [];

    const isBarred = seats !== undefined && (await isBarredAtDesk(deps, subject, { person, seats }));
    const mayAct = !isBarred && (isSecondPerson?.(person) ?? true);
    return [{ person, role, isAsked: mayAct && (askedIds?.includes(person.id) ?? true) }];
  };

  const terms = offices ?? (await registry.listSeatsByOrganisation(seat.organisationId));
  const held = terms.filter((term) => seatKey(term) === seatKey(seat) && isInForce(term, today));
  const [organisation, perTerm] = await Promise.all([
    registry.findOrganisation(seat.organisationId),
    Promise.all(held.map(loadHolder)),
  ]);

  const holders = perTerm.flat();
  return { seat, organisation, holders, asked: holders.filter(({ isAsked }) => isAsked) };
}
