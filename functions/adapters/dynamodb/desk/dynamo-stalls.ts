import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { EscalationsChange, StallStore } from "#functions/ports/work/desk.ts";
import { MissedDrafts, rankStall, Stall } from "#schemas/nominations/stage.ts";
import { Id, PositiveInt } from "#schemas/primitives.ts";
import { AwaitedApproval } from "#schemas/work/awaited-approval.ts";
import { Escalation } from "#schemas/work/escalation.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import { listDeskNotices } from "./desk-alerts.ts";

/** The row of a nomination that is stalled, or once was. */
const StallRow = z.object({ nominationId: Id, stall: Stall.optional() });

/** The version is absent before data format 21. */
const EscalationsRow = z.object({ escalations: z.array(Escalation), version: PositiveInt.optional() });

const ApprovalsRow = z.object({ approvals: z.array(AwaitedApproval) });

const buildStallItem = (nominationId: string, stall: Stall | undefined) => ({
  ...keys.stall(nominationId),
  nominationId,
  stall,
  ...(stall && {
    duePK: indexPartitions.dueOf("STALLS"),
    dueSK: `${rankStall(stall.kind)}#${stall.since}#${nominationId}`,
  }),
});

/** Creates the DynamoDB stall store. Each stall is stored in its nomination's partition and indexed by severity. */
export function dynamoStalls(table: WorkTable): StallStore {
  const stallsQuery = { index: "byDue", partition: indexPartitions.dueOf("STALLS") } as const;
  const toStalls = (rows: readonly z.infer<typeof StallRow>[]) => rows.flatMap(({ stall }) => stall ?? []);

  return {
    findMany: async (ids) => toStalls(await table.getMany(StallRow, ids.map(keys.stall))),
    listAll: async () => toStalls(await table.queryAllLagging(StallRow, stallsQuery)),
    listBySeverity: async (limit, cursor) => {
      const { items, next } = await table.queryLagging(StallRow, { ...stallsQuery, limit, cursor });
      return { items: toStalls(items), ...(next !== undefined && { next }) };
    },
    listMissedDrafts: () => listDeskNotices(table, MissedDrafts, "MISSED-DRAFTS"),
    saveMissedDrafts: (missed) => {
      const { seasonId, due } = missed;
      const put = {
        PK: keys.season(seasonId).PK,
        SK: "MISSED-DRAFTS",
        holderPK: indexPartitions.holderOfDeskAlerts(),
        // Sorts between the objections and the emails, so that many bounces cannot hide it.
        holderSK: `MISSED#${due}#${seasonId}`,
        ...missed,
      };
      return table.write([{ put }]);
    },
    listEscalations: async () =>
      (await listDeskNotices(table, EscalationsRow, "ESCALATIONS")).flatMap((row) => row.escalations),
    updateEscalations: (change) => retryOnConflict(() => updateEscalations(table, change)),
    listAwaitedApprovals: async () => (await table.get(ApprovalsRow, keys.awaitedApprovals()))?.approvals ?? [],
    saveAwaitedApprovals: (approvals) => table.write([{ put: { ...keys.awaitedApprovals(), approvals } }]),
    saveMany: async (updates) => {
      await mapInBatches(updates, ({ nominationId, stall }) =>
        table.write([{ put: buildStallItem(nominationId, stall) }]),
      );
    },
  };
}

async function updateEscalations(table: WorkTable, change: EscalationsChange): Promise<void> {
  const key = { PK: keys.sweepPosition().PK, SK: "ESCALATIONS" };
  const { escalations: stored = [], version } = (await table.get(EscalationsRow, key)) ?? {};
  const escalations = change(stored);
  if (escalations.length + stored.length === 0) return;

  const put = {
    ...key,
    holderPK: indexPartitions.holderOfDeskAlerts(),
    // Like the missed drafts, it sorts where many bounces cannot hide it.
    holderSK: "NOTED",
    escalations,
    version: (version ?? 0) + 1,
  };
  await table.write([{ put, when: { version } }]);
}
