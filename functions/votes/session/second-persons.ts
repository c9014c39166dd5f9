import type { Instant } from "../../../schemas/primitives.ts";
import type { Person, Seat } from "../../../schemas/registry/registry.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { administratorSeat, deskSeat } from "../../../schemas/work/obligation.ts";
import { areIndependent } from "../../platform/pure/people/independence.ts";
import type { Deps } from "../../ports/deps.ts";

/**
 * Finds who is asked to check what some people did in a cluster or bloc: the independent holders of
 * its overseeing seat or, if there are none, of the desk or else the administrators.
 */
export async function findSecondPersons(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  overseer: Seat,
  authors: readonly Person[],
  at: Instant = clock.now(),
): Promise<{ readonly seat: Seat; readonly people: readonly Person[] } | undefined> {
  for (const seat of [overseer, deskSeat, administratorSeat]) {
    const people = (await registry.listSeatHolders(seat, toLocalDate(clock.now())))
      .map(({ person }) => person)
      .filter((person) => authors.every((author) => areIndependent(author, person, at)));
    if (people.length > 0) return { seat, people };
  }
  return undefined;
}
