import { ListedNomination, type Nomination } from "../../../../schemas/nominations/nomination.ts";
import type { NominationStore } from "../../../ports/nominations/nominations.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { buildLookupExpiryWrites, buildLookupWrites, findLookups, type Lookup } from "./lookup-rows.ts";

const maxMatches = 20;

function toLookup({ id, nominee, allianceId, state }: Nomination): Lookup | undefined {
  const isOpen = state === "in-stage" || state === "returned";
  return isOpen ? { kind: "nominee", id, names: [nominee.name], allianceId } : undefined;
}

export function buildNomineeLookupWrites(before: Nomination | undefined, after: Nomination): TableWrite[] {
  const [stored, next] = [before && toLookup(before), toLookup(after)];
  if (JSON.stringify(stored) === JSON.stringify(next)) return [];
  return [
    ...(next ? buildLookupWrites(next) : []),
    ...(stored ? buildLookupExpiryWrites(stored, next, after.updatedAt) : []),
  ];
}

export const createNomineeSearch =
  (table: WorkTable): NominationStore["searchOpenByNominee"] =>
  async (name, allianceIds) => {
    const { ids, hasMore } = await findLookups(table, "nominee", name, allianceIds);
    const found = await table.getMany(ListedNomination, ids.slice(0, maxMatches).map(keys.nomination));
    return {
      items: found.toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id)),
      hasMore: hasMore || ids.length > maxMatches,
    };
  };
