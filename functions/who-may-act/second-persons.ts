import type { Deps } from "#functions/ports/deps.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person, Seat, Account } from "#schemas/registry/registry.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { administratorSeat, deskSeat } from "#schemas/work/obligation.ts";

type Options = {
  /** When the authors acted. */
  readonly at?: Instant | undefined;
  /** A person with a seat in one of these units is not asked. */
  readonly barredUnitIds?: readonly string[];
  /** Loads those of the given people who may open the page on which they would check the work. */
  readonly loadAllowed?: (personIds: readonly string[]) => Promise<readonly Person[]>;
};

/**
 * Finds who is asked to check what some people did in a cluster or bloc: the independent holders of its overseeing seat
 * or, if there are none, of the desk or else the administrators.
 */
export async function findSecondPersons(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  overseer: Seat,
  authors: readonly Account[],
  { at = clock.now(), barredUnitIds = [], loadAllowed }: Options = {},
): Promise<{ readonly seat: Seat; readonly people: readonly Person[] } | undefined> {
  const today = toLocalDate(clock.now());
  const barredIds = (await Promise.all(barredUnitIds.map((id) => registry.listSeatsByOrganisation(id))))
    .flat()
    .filter((term) => isInForce(term, today))
    .map(({ personId }) => personId);
  for (const seat of [overseer, deskSeat, administratorSeat]) {
    const independent = (await registry.listSeatHolders(seat, today))
      .map(({ person }) => person)
      .filter(({ id }) => !barredIds.includes(id))
      .filter((person) => authors.every((author) => areIndependent(author, person, at)));
    const people = loadAllowed ? await loadAllowed(independent.map(({ id }) => id)) : independent;
    if (people.length > 0) return { seat, people };
  }
  return undefined;
}
