import { Organisation, type PersonRole } from "../../../../schemas/registry/registry.ts";
import { isInForce } from "../../../../schemas/values/dates.ts";
import type { Registry, SeatHolder } from "../../../ports/registry/registry.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

/*
 * A warm function remembers which keys these lookups led to, and reads them in the batch that is
 * being sent anyway. A hint only chooses keys: every row that is returned was read fresh.
 */

const maxHintedOrganisations = 2_000;

/** Creates a reader of an organisation's seat holders that prefetches those it found last time. */
export function createHolderReader(
  listSeats: (organisationId: string) => Promise<readonly PersonRole[]>,
  attachPeople: (seats: readonly PersonRole[]) => Promise<SeatHolder[]>,
): (organisationId: string, isWanted: (seat: PersonRole) => boolean) => Promise<SeatHolder[]> {
  const lastSeats = new Map<string, readonly PersonRole[]>();
  return async (organisationId, isWanted) => {
    const [seats] = await Promise.all([
      listSeats(organisationId),
      attachPeople(lastSeats.get(organisationId)?.filter(isWanted) ?? []),
    ]);
    if (lastSeats.size >= maxHintedOrganisations) lastSeats.clear();
    lastSeats.set(organisationId, seats);
    return attachPeople(seats.filter(isWanted));
  };
}

/** A province has one alliance at a time, so the query is needed only if the last one has ended. */
export function createAllianceFinder(table: WorkTable): Registry["findAllianceByProvince"] {
  const lastIds = new Map<string, string>();
  return async (province, day) => {
    const id = lastIds.get(province);
    const last =
      id === undefined ? undefined : await table.get(Organisation, keys.organisation(id));
    if (last?.kind === "provincial-alliance" && last.province === province && isInForce(last, day))
      return last;
    const rows = await table.queryAll(Organisation, {
      index: "byPlace",
      partition: indexPartitions.placeOfProvince(province),
      prefix: "provincial-alliance#",
    });
    const found = rows.find((alliance) => isInForce(alliance, day));
    if (found) lastIds.set(province, found.id);
    return found;
  };
}
