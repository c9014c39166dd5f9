import type { Deps } from "#functions/ports/deps.ts";
import { excludeOwnCase } from "#functions/who-may-act/own-case.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Person, SeatHolder } from "#schemas/registry/registry.ts";
import { areOnePerson } from "#schemas/rules/registry/independence.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { administratorSeat, deskSeat } from "#schemas/work/obligation.ts";

/** Lists who may compare an appraised dossier with its unit's signed papers, reviewers first. */
export async function loadComparers(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  nomination: Nomination,
): Promise<SeatHolder[]> {
  const { allianceId, writing } = nomination;
  const today = toLocalDate(clock.now());
  const seats = [{ role: "reviewer", organisationId: allianceId } as const, deskSeat, administratorSeat];
  const [writer, ...office] = await Promise.all([
    writing && registry.findPerson(writing.personId),
    ...seats.map((seat) => registry.listSeatHolders(seat, today)),
  ]);
  const others = office.flat().filter(({ person }) => !writer || !areOnePerson(writer, person));
  return excludeOwnCase({ clock, registry }, nomination, others);
}

/** The writer is recused, so a province's own season needs another reviewer. */
export async function lacksAppraiser(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  allianceId: string | undefined,
  writer: Person,
): Promise<boolean> {
  if (allianceId === undefined) return false;
  const seat = { role: "reviewer", organisationId: allianceId } as const;
  const reviewers = await registry.listSeatHolders(seat, toLocalDate(clock.now()));
  return reviewers.every(({ person }) => areOnePerson(person, writer));
}
