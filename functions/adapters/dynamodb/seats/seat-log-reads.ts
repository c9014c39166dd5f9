import type { Page } from "#functions/ports/paging.ts";
import { SeatEvent, SeatLogHead } from "#schemas/registry/seat-change.ts";
import { genesisHash } from "#schemas/values/audit-chain.ts";
import { type ItemKey, keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

const partition = keys.seatLogHead().PK;

/**
 * An old register adds thousands of events about earlier awards, which no vote or proposal needs. They share the log's
 * numbers and hash chain, but have a range of keys of their own. Those from before format 21 stay among the others.
 */
export const toEventKey = ({ kind, number }: Pick<SeatEvent, "kind" | "number">): ItemKey =>
  kind.startsWith("award-") ? keys.awardEvent(number) : keys.seatEvent(number);

/** Loads the seat log's version and head hash. An empty log has version 0. */
export const loadSeatLogHead = async (table: WorkTable): Promise<SeatLogHead> =>
  (await table.get(SeatLogHead, keys.seatLogHead())) ?? { version: 0, chainHead: genesisHash };

/** Loads the events about the registry, oldest first. */
export const loadSeatEvents = (table: WorkTable): Promise<SeatEvent[]> =>
  table.queryAll(SeatEvent, { partition, prefix: "EVENT#" });

/** Loads a page of the events about the registry that follow the event numbered `after`, newest first. */
export const loadSeatEventPage = (
  table: WorkTable,
  { after = 0, ...page }: { readonly limit: number; readonly cursor?: string | undefined; readonly after?: number },
): Promise<Page<SeatEvent>> =>
  table.query(SeatEvent, {
    partition,
    prefix: keys.seatEvent(after + 1).SK,
    throughPrefix: "EVENT#",
    newestFirst: true,
    ...page,
  });

/** Loads the events of every kind, oldest first: all of them, or those with numbers in a range. */
export async function loadChain(
  table: WorkTable,
  range?: { readonly first: number; readonly last: number },
): Promise<SeatEvent[]> {
  const bounds = range
    ? [keys.seatEvent, keys.awardEvent].map((key) => ({
        prefix: key(range.first).SK,
        throughPrefix: key(range.last).SK,
      }))
    : [{ prefix: "EVENT#" }, { prefix: "EVENT-AWARD#" }];
  const parts = await Promise.all(bounds.map((bound) => table.queryAll(SeatEvent, { partition, ...bound })));
  return parts.flat().toSorted((one, other) => one.number - other.number);
}
