import { nationalAllianceId } from "../../../../schemas/catalogue/national-alliance.ts";
import type { PersonRole, Tie } from "../../../../schemas/registry/registry.ts";
import { mayTie, tiesOfAppointment } from "../../../../schemas/rules/registry/ties.rules.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import { SeatListRow } from "./registry-writes.ts";

/** Loads the ties that some terms give their holders, by the holder's id. */
export async function loadAppointmentTies(
  table: WorkTable,
  roles: readonly PersonRole[],
): Promise<ReadonlyMap<string, readonly Tie[]>> {
  const tying = roles.filter(mayTie);
  if (tying.length === 0) return new Map();
  const ids = new Set([nationalAllianceId, ...tying.map(({ organisationId }) => organisationId)]);
  const terms = (await table.getMany(SeatListRow, [...ids].map(keys.organisationSeats))).flat();
  return new Map(
    [...Map.groupBy(tying, ({ personId }) => personId)].map(([personId, own]) => [
      personId,
      own.flatMap((term) => tiesOfAppointment(term, terms)),
    ]),
  );
}
