import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type Awardee, Decision } from "#schemas/decision.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { buildPastAward, type NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { keys } from "../keys.ts";
import { buildAwardKey } from "../registry/registry-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { AnyRow } from "./list-awards.ts";
import type { MigrationContext } from "./to-format-2.ts";

/**
 * Copies each amended line from its decision to the award's row and dossier. It only sets that attribute, because
 * rewriting a row could undo a simultaneous revocation.
 */
export async function copyAmendedLines({
  table,
  scanner,
  warn,
}: Pick<MigrationContext, "scanner" | "table" | "warn">): Promise<void> {
  for await (const page of scanner.pages(AnyRow, { PK: "DECISION#", SK: "DECISION" })) {
    for (const stored of page.filter((row) => "amendedBy" in row)) {
      const { data: decision } = Decision.safeParse(stored);
      if (decision?.number === undefined || decision.date === undefined) {
        warn(`The decision ${stored.PK} is damaged, so its awards do not show their amendments`);
        continue;
      }
      const numbered = { ...decision, number: decision.number, date: decision.date };
      await mapInBatches(decision.awardees, (awardee) => retryOnConflict(() => copyLine(table, numbered, awardee)));
    }
  }
}

const StoredVersion = Nomination.pick({ amended: true, version: true });

async function copyLine(table: WorkTable, decision: NumberedDecision, awardee: Awardee): Promise<void> {
  const award = buildPastAward(decision, awardee);
  const { amendedLine, citation } = award;
  if (!amendedLine) return;

  const dossierKey = keys.nomination(awardee.nominationId);
  const [dossier, candidates] = await Promise.all([
    table.get(StoredVersion, dossierKey),
    table.getMany(AnyRow, [buildAwardKey(award), buildAwardKey({ ...award, isRepeat: true })]),
  ]);
  // The first key may hold the same nominee's award of another decision.
  const rows = candidates.filter((row) => row["decidedHere"] === true && row["citation"] === citation);

  const set = { amendedLine };
  const writes = [
    ...rows.map(({ PK, SK }) => ({ at: { PK, SK }, set, when: "present" as const })),
    ...(dossier?.amended ? [{ at: dossierKey, set, when: { version: dossier.version } }] : []),
  ];
  if (writes.length > 0) await table.write(writes);
}
