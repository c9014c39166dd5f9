import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { SeatHolder } from "#schemas/registry/registry.ts";
import { areOnePerson } from "#schemas/rules/registry/independence.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { administratorSeat, deskSeat } from "#schemas/work/obligation.ts";

/** Lists who may compare an appraised dossier with its unit's signed papers, reviewers first. */
export async function loadComparers(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  { allianceId, ownerId, writing }: Nomination,
): Promise<SeatHolder[]> {
  const today = toLocalDate(clock.now());
  const seats = [{ role: "reviewer", organisationId: allianceId } as const, deskSeat, administratorSeat];
  const [writer, unitHolders, ...office] = await Promise.all([
    writing && registry.findPerson(writing.personId),
    registry.listHoldersByOrganisation(ownerId, today),
    ...seats.map((seat) => registry.listSeatHolders(seat, today)),
  ]);
  const barred = [...(writer ? [writer] : []), ...unitHolders.map(({ person }) => person)];
  return office.flat().filter(({ person }) => !barred.some((one) => areOnePerson(one, person)));
}
