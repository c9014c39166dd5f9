import { isVoteStage } from "#schemas/catalogue/stages.ts";
import { ConcernChange } from "#schemas/nominations/concern.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { listConcerns } from "#schemas/rules/concerns.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** A session's list is fixed and a ballot reads no nomination, so a change at a vote's stage goes under the season. */
export function buildConcernChangeWrites(before: Nomination | undefined, after: Nomination): TableWrite[] {
  const { id, seasonId, visit, state, route, current, updatedAt: now } = after;
  if (state !== "in-stage" || before?.visit !== visit || !isVoteStage(route[current]?.name)) return [];
  const concerns = listConcerns(after, { now });
  if (visit === 0 || canonicalJson(concerns) === canonicalJson(listConcerns(before, { now }))) return [];
  return [{ put: { ...keys.concernChange(seasonId, id), nominationId: id, visit, concerns } }];
}

export function listConcernChanges(table: WorkTable, seasonId: string): Promise<ConcernChange[]> {
  const { PK: partition, SK: prefix } = keys.concernChange(seasonId, "");
  return table.queryAll(ConcernChange, { partition, prefix });
}
