import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { Decision } from "#schemas/decision.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { ReportedNomination } from "#schemas/nominations/reported-nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { Organisation, type PastAward, Season } from "#schemas/registry/registry.ts";
import { findCorrection } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { buildDecidedRow, type NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { aggregateNominations } from "#schemas/rules/fairness-sums.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { HistoryRow } from "../awards/dynamo-past-awards.ts";
import { buildRegisterKeys } from "../awards/register-keys.ts";
import { indexPartitions } from "../index-partitions.ts";
import { type ItemKey, keys } from "../keys.ts";
import { buildAwardKey } from "../registry/registry-writes.ts";
import type { WorkTable } from "../work-table.ts";
import type { MigrationContext } from "./to-format-2.ts";

type Dossiers = ReadonlyMap<string, PastAward["dossier"]>;

export const AnyRow = z.looseObject({ PK: z.string(), SK: z.string() });

const identify = (row: PastAward): string => canonicalJson(buildAwardKey({ ...row, isRepeat: true }));

/**
 * Lists the stored awards in the register, and follows the amendments that came before it. It only adds attributes,
 * because rewriting a row could undo a simultaneous revocation.
 */
export async function listAwards({
  table,
  scanner,
  warn,
}: Pick<MigrationContext, "scanner" | "table" | "warn">): Promise<void> {
  const dossiers = new Map<string, PastAward["dossier"]>();
  const seasons = await table.queryTracked(Season, { index: "byPlace", partition: indexPartitions.placeOfSeasons() });
  for (const { id } of seasons) {
    const decisions = await loadGrantingDecisions(table, id);
    const rows = decisions.flatMap((decision) => decision.awardees.map((one) => buildDecidedRow(decision, one)));
    for (const row of rows) dossiers.set(identify(row), row.dossier);
    await followAmendments(table, id, decisions);
  }
  for await (const page of scanner.pages(AnyRow, { PK: "ORG#", SK: "AWARD" }))
    await mapInBatches(page, async ({ PK, SK, ...stored }) => {
      if (HistoryRow.safeParse(stored).success) await retryOnConflict(() => listRow(table, { PK, SK }, dossiers));
      else warn(`The award ${PK} ${SK} is damaged, so the register omits it`);
    });
}

async function loadGrantingDecisions(table: WorkTable, seasonId: string): Promise<NumberedDecision[]> {
  const partition = indexPartitions.placeOfDecisions(seasonId);
  return (await table.queryTracked(Decision, { index: "byPlace", partition })).flatMap((decision) => {
    const { number, date, amends } = decision;
    return number === undefined || date === undefined || amends ? [] : [{ ...decision, number, date }];
  });
}

export async function listRow(table: WorkTable, at: ItemKey, dossiers: Dossiers): Promise<void> {
  const [row, unit] = await Promise.all([
    table.get(HistoryRow, at),
    table.get(Organisation, keys.organisation(at.PK.slice("ORG#".length))),
  ]);
  if (!row) return;
  const dossier = row.state === undefined && row.decidedHere && dossiers.get(identify(row));
  const set = { ...buildRegisterKeys(row, unit), ...(dossier && { dossier }) };
  // The version check keeps an entry that was just withdrawn out of the register.
  const when = row.state === undefined ? "present" : { version: row.version };
  if (Object.keys(set).length > 0) await table.write([{ at, set, when }]);
}

/** The count of revoked awards is replaced and never added to, so a second run changes nothing. */
async function followAmendments(table: WorkTable, seasonId: string, decisions: readonly Decision[]): Promise<void> {
  const amended = decisions.filter(({ amendedBy }) => amendedBy !== undefined);
  if (amended.length === 0) return;
  for (const decision of amended) {
    const ids = new Set(decision.amendedBy?.flatMap(({ nominationIds }) => nominationIds));
    await mapInBatches([...ids], (id) => retryOnConflict(() => markDossier(table, decision, id)));
  }
  const rows = await table.queryAll(ReportedNomination, { partition: keys.season(seasonId).PK, prefix: "NOMINATED#" });
  await mapInBatches(aggregateNominations(rows), async ({ award, allianceId, revoked = 0 }) => {
    const at = keys.nominationSum(seasonId, award, allianceId);
    if (revoked > 0 && (await table.get(AnyRow, at))) await table.write([{ at, set: { revoked } }]);
  });
}

async function markDossier(table: WorkTable, decision: Decision, id: Id): Promise<void> {
  const reportKey = keys.nominated(decision.seasonId, id);
  const [nomination, reportRow] = await Promise.all([
    table.get(Nomination, keys.nomination(id)),
    table.get(AnyRow, reportKey),
  ]);
  if (!nomination?.amended) return;
  const { amended, version } = nomination;
  const correction = findCorrection(decision, id);
  await table.write([
    { at: keys.nomination(id), set: { amended, ...(correction && { correction }) }, when: { version } },
    ...(reportRow ? [{ at: reportKey, set: { amended } }] : []),
  ]);
}
