import type { Deps } from "#functions/ports/deps.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";

/** Whether a person holds a seat on a day, without which a link that was issued for it is dead. */
export async function holdsSeat(
  { registry }: Pick<Deps, "registry">,
  personId: string,
  { role, organisationId }: Seat,
  day: LocalDate,
): Promise<boolean> {
  const seats = await registry.listSeatsByPerson(personId, day);
  return seats.some((seat) => seat.role === role && seat.organisationId === organisationId);
}
