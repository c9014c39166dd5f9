import { findReviewingAllianceId } from "#functions/platform/pure/permissions.ts";
import type { NominationStore } from "#functions/ports/nominations/nominations.ts";
import { ListedNomination, type Nomination } from "#schemas/nominations/nomination.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import {
  buildLookupExpiryWrites,
  buildLookupWrites,
  findLookups,
  type Lookup,
  findClosedLookups,
} from "./lookup-rows.ts";

/** Of open dossiers, and again of closed ones. */
const maxMatches = 20;

/** The rows of this many corrections and the first name fit in one transaction. */
const maxCorrectedNames = 9;

const unawardedLifetimeSeconds = 365 * 86_400;

/** Undefined for a draft, also a discarded one. */
export function toNomineeLookup(nomination: Nomination): Lookup | undefined {
  const { id, nominee, correctedName, allianceId, state, since, dossierVersion } = nomination;
  if (state === "draft" || (state === "closed" && dossierVersion === 0)) return undefined;
  const allianceIds = new Set([allianceId, findReviewingAllianceId(nomination) ?? allianceId]);
  const names = [nominee.name, correctedName, nomination.correction?.name].filter((name) => name !== undefined);
  const lookup: Lookup = { kind: "nominee", id, names, allianceId: [...allianceIds].join(" ") };
  if (state !== "closed") return lookup;
  const ttl = Math.ceil(Date.parse(since) / 1000) + unawardedLifetimeSeconds;
  return { ...lookup, closedAt: since, ...(awardStanding(nomination).state === "refused" && { ttl }) };
}

export function buildNomineeLookupWrites(before: Nomination | undefined, after: Nomination): TableWrite[] {
  const [stored, next] = [before && toNomineeLookup(before), toNomineeLookup(after)];
  if (JSON.stringify(stored) === JSON.stringify(next)) return [];
  return [
    ...(next ? buildLookupWrites(next) : []),
    ...(stored ? buildLookupExpiryWrites(stored, next, after.updatedAt) : []),
  ];
}

/** The first name stays searchable, because the dossier and the first decision still print it. */
export function buildNomineeRows(nomination: Nomination, corrected: readonly string[]): TableWrite[] {
  const lookup = toNomineeLookup(nomination);
  if (!lookup) return [];
  return buildLookupWrites({ ...lookup, names: [...lookup.names, ...corrected.slice(-maxCorrectedNames)] });
}

export const createNomineeSearchMethods = (
  table: WorkTable,
): Pick<NominationStore, "indexCorrectedNames" | "searchByNominee"> => ({
  searchByNominee: async (name, allianceIds) => {
    const lists = await Promise.all([
      findLookups(table, "nominee", name, allianceIds),
      findClosedLookups(table, name, allianceIds),
    ]);
    const ids = [...new Set(lists.flatMap((list) => list.ids.slice(0, maxMatches)))];
    const found = await table.getMany(ListedNomination, ids.map(keys.nomination));
    return {
      items: found.toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id)),
      hasMore: lists.some((list) => list.hasMore || list.ids.length > maxMatches),
    };
  },
  indexCorrectedNames: async (nomination, names) => {
    const writes = buildNomineeRows(nomination, names);
    if (writes.length > 0) await table.write(writes);
  },
});
