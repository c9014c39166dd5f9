import type { Deps } from "#functions/ports/deps.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { type Case, isOwnDeskCase, type Judge, listPrincipalIds } from "#schemas/rules/registry/own-case.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { administratorSeat, deskSeat } from "#schemas/work/obligation.ts";

/** Loads what `isOwnCase` needs to know of a person. A viewer who stands in for nobody costs no read. */
export async function loadJudge(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  { person, seats: known }: { readonly person: Person; readonly seats?: Judge["seats"] },
): Promise<Judge> {
  const listSeats = ({ id }: Person) => registry.listSeatsByPerson(id, toLocalDate(clock.now()));
  const seats = known ?? (await listSeats(person));
  const ids = listPrincipalIds(seats);
  const principals = ids.length > 0 ? await registry.findPeople(ids) : [];
  const standsInFor = await Promise.all(principals.map(async (one) => ({ person: one, seats: await listSeats(one) })));
  return { person, seats, standsInFor };
}

export async function isBarredAtDesk(
  deps: Pick<Deps, "clock" | "registry">,
  subject: Case,
  who: Parameters<typeof loadJudge>[1],
): Promise<boolean> {
  return isOwnDeskCase(subject, await loadJudge(deps, who));
}

export async function excludeOwnCase<Holder extends { readonly person: Person }>(
  deps: Pick<Deps, "clock" | "registry">,
  subject: Case,
  holders: readonly Holder[],
): Promise<Holder[]> {
  const areBarred = await Promise.all(holders.map((holder) => isBarredAtDesk(deps, subject, holder)));
  return holders.filter((_, index) => !areBarred[index]);
}

/** Names who may do the desk's acts on a case that is the viewer's own. Undefined for any other case. */
export async function loadOtherDeciders(
  deps: Pick<Deps, "clock" | "registry">,
  subject: Case,
  viewer: Judge,
): Promise<string[] | undefined> {
  if (!(await isBarredAtDesk(deps, subject, viewer))) return undefined;
  const today = toLocalDate(deps.clock.now());
  const seats = [deskSeat, administratorSeat].map((seat) => deps.registry.listSeatHolders(seat, today));
  const others = await excludeOwnCase(deps, subject, (await Promise.all(seats)).flat());
  return [...new Set(others.map(({ person }) => person.name))];
}
