import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { ImportedAwardStore } from "#functions/ports/registry/registry.ts";
import { PastAward } from "#schemas/registry/registry.ts";
import { mergeLoadedAward } from "#schemas/rules/registry/merge-loaded.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { RecordSigning } from "../../kms/kms-record-signing.ts";
import { indexPartitions } from "../index-partitions.ts";
import { type ItemKey, keys } from "../keys.ts";
import { buildAwardKey } from "../registry/registry-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** A stored award. One from a registry file has a signature by the access key. */
export const AwardRow = PastAward.extend({
  PK: z.string(),
  SK: z.string(),
  signature: z.string().optional().catch(undefined),
});
type AwardRow = z.infer<typeof AwardRow>;

/** Returns what is signed. The purpose keeps it apart from links, sessions and passkeys. */
export const signedAwardFields = (award: PastAward): object => ({
  purpose: "imported-award",
  award: PastAward.parse(award),
});

/** Creates the store that checks the signatures of imported awards. It cannot sign. */
export const dynamoImportedAwards = (table: WorkTable, loadVerifier: RecordSigning["check"]): ImportedAwardStore => ({
  listAuthentic: async (organisationId) => {
    const partition = keys.organisation(organisationId).PK;
    const rows = await table.queryAll(AwardRow, { partition, prefix: "AWARD#" });
    const { authentic } = await checkImportedRows(rows, loadVerifier);
    return authentic.map((row) => PastAward.parse(row));
  },
  listUnauthentic: async (year) => {
    const partition = indexPartitions.placeOfAwards(year);
    const rows = await table.queryTracked(AwardRow, { index: "byPlace", partition });
    const { unauthentic } = await checkImportedRows(rows, loadVerifier);
    return unauthentic.map((row) => ({ award: PastAward.parse(row), key: formatKey(row) }));
  },
});

/**
 * Merges a file's awards with the stored ones and signs those that are new or changed. A stored row without a valid
 * signature is replaced, because merging it would sign its forged fields.
 */
export async function signLoadedAwards(
  table: WorkTable,
  { sign, check }: RecordSigning,
  awards: readonly PastAward[],
): Promise<(PastAward & Pick<AwardRow, "signature">)[]> {
  const rows = await table.getMany(AwardRow, awards.map(buildAwardKey));
  const { authentic } = await checkImportedRows(rows, check);
  const trusted = [...authentic, ...rows.filter(({ decidedHere }) => decidedHere)];
  const byKey = new Map(trusted.map((row) => [formatKey(row), row]));
  return mapInBatches(awards, async (loaded) => {
    const row = byKey.get(formatKey(buildAwardKey(loaded)));
    const before = row && PastAward.parse(row);
    const award = mergeLoadedAward(loaded, before);
    if (award.decidedHere) return award;
    const isUnchanged = row && before && canonicalJson(award) === canonicalJson(before);
    const signature = isUnchanged ? row.signature : await sign(signedAwardFields(award));
    return { ...award, signature };
  });
}

/** Sorts the rows that claim no decision of this system by whether they are authentic. */
async function checkImportedRows(rows: readonly AwardRow[], loadVerifier: RecordSigning["check"]) {
  const imported = rows.filter(({ decidedHere }) => decidedHere !== true);
  if (imported.length === 0) return { authentic: [], unauthentic: [] };
  const verify = await loadVerifier();
  // A row that was copied to another key keeps a valid signature, so the key is compared too.
  const isAuthentic = (row: AwardRow): boolean =>
    formatKey(row) === formatKey(buildAwardKey(row)) && verify(signedAwardFields(row), row.signature ?? "");
  const { authentic = [], unauthentic = [] } = Object.groupBy(imported, (row) =>
    isAuthentic(row) ? "authentic" : "unauthentic",
  );
  return { authentic, unauthentic };
}

const formatKey = ({ PK, SK }: ItemKey): string => `${PK} ${SK}`;
