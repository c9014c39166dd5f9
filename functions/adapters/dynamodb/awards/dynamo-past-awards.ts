import * as z from "zod";
import { splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import { toHistoryLines } from "#schemas/earlier-awards/earlier-award.rules.ts";
import { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { Organisation, PastAward } from "#schemas/registry/registry.ts";
import { parseCitation } from "#schemas/rules/award-standing.rules.ts";
import { hasSameNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { aggregateAwards } from "#schemas/rules/fairness-sums.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { keys } from "../keys.ts";
import { buildAwardKey, buildPastAwardWrite } from "../registry/registry-writes.ts";
import { buildAwardSumWrite } from "../report-sums.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** A damaged entry must fail to parse, not pass for a past award, so those have no `state`. */
export const HistoryRow = z.union([EarlierAward, PastAward.extend({ state: z.never().optional() })]);

/** Reads an organisation's past awards and entries. A request that needs both makes one query. */
export function listAwardHistory(table: WorkTable, organisationId: string): Promise<z.output<typeof HistoryRow>[]> {
  const partition = keys.organisation(organisationId).PK;
  return table.queryAll(HistoryRow, { partition, prefix: "AWARD" });
}

/** Awards per transaction. Each may also update one total. */
const batchSize = 50;

export function createPastAwardMethods(
  table: WorkTable,
): Pick<Registry, "listPastAwards" | "listUncountedEntries" | "recordAwards"> {
  const recordBatch = async (granted: readonly PastAward[]): Promise<void> => {
    const firstRows = await Promise.all(granted.map((award) => table.get(PastAward, buildAwardKey(award))));
    const awards = granted.map((award, index): PastAward =>
      isFromOtherDecision(firstRows[index], award) ? { ...award, isRepeat: true } : award,
    );
    const ids = awards.map(({ organisationId }) => organisationId);
    const [existing, organisations] = await Promise.all([
      table.getMany(PastAward, awards.map(buildAwardKey)),
      table.getMany(Organisation, ids.map(keys.organisation)),
    ]);
    const unitsById = new Map(organisations.map((unit) => [unit.id, unit]));
    const existingKeys = new Set(existing.map(serialiseKey));
    const isNew = (award: PastAward) => !existingKeys.has(serialiseKey(award));
    await table.write([
      ...awards.map((award) => ({
        ...buildPastAwardWrite({ ...award, decidedHere: true }, unitsById.get(award.organisationId)),
        ...(isNew(award) && { when: "absent" as const }),
      })),
      ...aggregateAwards(awards.filter(isNew), organisations).map(buildAwardSumWrite),
    ]);
  };

  return {
    listPastAwards: async (organisationId) => {
      const rows = await listAwardHistory(table, organisationId);
      return rows.flatMap((row) => (row.state === undefined ? [row] : toHistoryLines(row)));
    },
    listUncountedEntries: async (organisationId) =>
      (await listAwardHistory(table, organisationId)).flatMap((row) =>
        row.state === undefined || row.state === "confirmed" ? [] : [row],
      ),
    recordAwards: async (awards) => {
      const uniqueAwards = [...new Map(awards.map((award) => [serialiseKey(award), award])).values()];
      for (const batch of splitIntoBatches(uniqueAwards, batchSize)) await retryOnConflict(() => recordBatch(batch));
    },
  };
}

/** Sets only that attribute, because rewriting a decided row could undo a simultaneous revocation. */
export async function buildFormerNameWrites(table: WorkTable, award: PastAward): Promise<TableWrite[]> {
  const { citation, formerNames = [] } = award;
  // The first key may hold the same nominee's award of another decision.
  const candidates = await table.getMany(PastAward, [
    buildAwardKey(award),
    buildAwardKey({ ...award, isRepeat: true }),
  ]);
  return candidates
    .filter((row) => row.decidedHere === true && row.citation === citation)
    .map((row) => ({ at: buildAwardKey(row), set: { formerNames }, when: "present" }));
}

/** A registry file may describe this system's own award, with a citation in its own words or none. */
function isFromOtherDecision(stored: PastAward | undefined, { citation }: PastAward): boolean {
  if (stored?.citation === undefined || citation === undefined) return false;
  if (stored.decidedHere === true) return stored.citation !== citation;
  return !hasSameNumber(parseCitation(stored.citation), parseCitation(citation));
}

const serialiseKey = (award: PastAward): string => canonicalJson(buildAwardKey(award));
