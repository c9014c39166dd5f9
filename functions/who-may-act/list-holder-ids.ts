import type { Deps } from "#functions/ports/deps.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";

/** Lists who holds a seat on a day, without the request that loads their records. */
export async function listHolderIds(
  registry: Deps["registry"],
  { role, organisationId }: Seat,
  day: LocalDate,
): Promise<string[]> {
  const seats = await registry.listSeatsByOrganisation(organisationId);
  return seats.filter((seat) => seat.role === role && isInForce(seat, day)).map(({ personId }) => personId);
}
