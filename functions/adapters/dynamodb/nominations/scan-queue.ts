import * as z from "zod";
import type { QueueScan, ScannedPage } from "#functions/ports/nominations/queue-scan.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import type { Queue } from "#schemas/nominations/queue.ts";
import { blockedPrefix } from "../desk/task-keys.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import { encodeCursor } from "../list-cursor.ts";
import { type IndexQuery, resolveBounds } from "../table-query.ts";
import type { WorkTable } from "../work-table.ts";
import { reviewPartition } from "./review-queue.ts";

const { id, seasonId, allianceId, award, since } = Nomination.shape;

/** It keeps the row's keys, from which a page continues. */
const ScannedRow = z.looseObject({ id, seasonId, allianceId, award, since: since.optional() });

/** Reads a few fields of many rows in one request, and the wanted nominations in a second. */
export async function scanQueue(table: WorkTable, queue: Queue, scan: QueueScan): Promise<ScannedPage> {
  const query = { ...locateQueue(queue), limit: scan.scanSize, cursor: scan.cursor };
  const { partitionKey, sortKey } = resolveBounds(query);
  const keyNames = ["PK", "SK", partitionKey, sortKey];
  const projection = [...Object.keys(ScannedRow.shape), ...keyNames];
  const scanned = await table.queryLagging(ScannedRow, { ...query, projection });

  const wanted = scanned.items.filter(scan.isWanted);
  const ids = wanted.slice(0, scan.limit).map((row) => row.id);
  const found = await table.getMany(Nomination, ids.map(keys.nomination));
  const items = found.toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id));

  const last = wanted.length > scan.limit ? wanted[scan.limit - 1] : undefined;
  const next = last ? encodeCursor(Object.fromEntries(keyNames.map((name) => [name, last[name]]))) : scanned.next;
  return { items, isFull: last !== undefined, ...(next !== undefined && { next }) };
}

function locateQueue(queue: Queue): IndexQuery {
  switch (queue.of) {
    case "seat":
      return { index: "byHolder", partition: indexPartitions.holderOfSeat(queue.seat, queue.votes) };
    case "alliance":
      return { index: "byHolder", partition: reviewPartition(queue.seat, queue.allianceId) };
    case "stage":
      return {
        index: "byQueue",
        partition: indexPartitions.queueOfStage(queue.seasonId, queue.stage, queue.clusterId),
        ...(queue.isBlockedOnly && { prefix: blockedPrefix }),
      };
    case "returned":
      return { index: "byQueue", partition: indexPartitions.queueOfReturned() };
  }
}
