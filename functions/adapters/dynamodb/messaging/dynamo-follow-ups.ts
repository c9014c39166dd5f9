import { tryWrite } from "#functions/platform/try-write.ts";
import type { FollowUpStore } from "#functions/ports/work/follow-ups.ts";
import { FollowUp } from "#schemas/work/follow-up.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

const unfinishedQuery = { index: "byDue", partition: indexPartitions.dueOf("FOLLOW-UPS") } as const;

/**
 * Builds the row of a follow-up, for the transaction that saves its act. A record has one row of each kind. The row
 * does not expire until it is finished, so it survives an outage and is restored with its record.
 */
export function buildFollowUpWrite({ kind, recordId, at }: FollowUp): TableWrite {
  const indexKeys = { duePK: unfinishedQuery.partition, dueSK: `${at}#${kind}#${recordId}` };
  return { put: { ...keys.followUp(kind, recordId), ...indexKeys, kind, recordId, at } };
}

export function dynamoFollowUps(table: WorkTable): FollowUpStore {
  return {
    listUntil: async (moment) => {
      const unfinished = await table.queryAllLagging(FollowUp, unfinishedQuery);
      return unfinished.filter(({ at }) => at <= moment);
    },

    // The sweep may delete nothing, so it empties the row and lets it expire.
    clear: async ({ kind, recordId, at }) => {
      const emptied = { ...keys.followUp(kind, recordId), ttl: Math.floor(Date.parse(at) / 1000) };
      await tryWrite(table.write([{ put: emptied, when: { at } }]));
    },
  };
}
