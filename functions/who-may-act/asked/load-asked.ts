import type { Deps } from "#functions/ports/deps.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Party } from "#schemas/work/obligation.ts";
import { excludeOwnCase } from "../own-case.ts";
import { findPassOnTime, type Work } from "./task.rules.ts";

/** `role` is the seat through which the work reaches the person. It is absent if the work names them personally. */
export type AskedPerson = { readonly person: Person; readonly role?: PersonRole };

/** The people who are asked to do some work. */
export type AskedPeople = {
  /** The first in line who may act. */
  readonly responsible: readonly AskedPerson[];
  /** The next in line, once the work has passed on. */
  readonly successors: readonly AskedPerson[];
};

type AskedDeps = Pick<Deps, "clock" | "registry">;

/**
 * Loads who is asked to do some work today. A seat in which nobody may act is skipped, except for a stage: that stalls,
 * and the desk resolves it.
 */
export async function loadAsked(deps: AskedDeps, work: Work): Promise<AskedPeople> {
  const { responsible, takesOver = [], isStage } = work;
  const line = [responsible, ...takesOver.map(({ seat }) => [seat])];
  const groups = await Promise.all(line.map((parties) => loadEligible(deps, work, parties)));
  const [first = [], next = []] = groups.filter((group, index) => group.length > 0 || (isStage && index === 0));
  return { responsible: first, successors: findPassOnTime(work, deps.clock.now()) ? next : [] };
}

async function loadEligible(
  { clock, registry }: AskedDeps,
  { mayAct, decides }: Work,
  parties: readonly Party[],
): Promise<AskedPerson[]> {
  const today = toLocalDate(clock.now());
  const perParty = parties.map(async (party): Promise<AskedPerson[]> => {
    if ("email" in party) return [];
    if ("role" in party) {
      const holders = await registry.listSeatHolders(party, today);
      return holders.filter(({ person, role }) => mayAct?.({ person, seats: [role] }) !== false);
    }
    const [person, seats] = await Promise.all([
      registry.findPerson(party.personId),
      mayAct ? registry.listSeatsByPerson(party.personId, today) : [],
    ]);
    return person && mayAct?.({ person, seats }) !== false ? [{ person }] : [];
  });
  const found = (await Promise.all(perParty)).flat();
  const unique = found.filter((one) => found.find(({ person }) => person.id === one.person.id) === one);
  return decides ? excludeOwnCase({ clock, registry }, decides, unique) : unique;
}
