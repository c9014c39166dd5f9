import type { Deps } from "#functions/ports/deps.ts";
import type { ScannedPage } from "#functions/ports/nominations/queue-scan.ts";
import type { Page } from "#functions/ports/paging.ts";
import { type HeldCount, returnedHolder } from "#functions/work/stalls/held-counts.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { isInScope, type OpenScope } from "#schemas/rules/provincial.rules.ts";
import { isPastStoredDue } from "../desk-filter.rules.ts";
import { findMostUrgent } from "./holder-rows.rules.ts";
import {
  formatPosition,
  mayBeCounted,
  parsePosition,
  planScan,
  type QueuePosition,
  queuePageSize,
} from "./queue-scan.rules.ts";

type QueueDeps = Pick<Deps, "clock" | "nominations">;

/** How many open nominations one page of a province's returned ones is picked from. */
const returnedScanSize = 600;

type OpenedRow = {
  /** The holder's counters that match the filter. */
  readonly shown: readonly HeldCount[];
  /** The counters of every holder, also outside the board's scope. */
  readonly all: readonly OpenCount[];
  readonly scope: OpenScope;
  readonly isShown: (nomination: Nomination) => boolean;
};

/** Loads one page of a holder's shown nominations, from the queue that has the most urgent of them. */
export async function loadQueuePage(
  deps: QueueDeps,
  row: OpenedRow,
  after: string | undefined,
): Promise<Page<Nomination>> {
  const first = findMostUrgent(row.shown);
  if (!first || (!first.seat && first.holder !== returnedHolder)) return { items: [] };

  const position = parsePosition(after);
  const { total, isFull, ...page } = await readRow(deps, row, first, position);
  const items = page.items.filter(row.isShown);

  // The counters tell that the rest of the queue has no further match.
  const shownBefore = position.shownBefore + items.length;
  if (page.next === undefined || (!isFull && shownBefore >= total)) return { items };
  return { items, next: formatPosition({ shownBefore, cursor: page.next }) };
}

/** `total` counts the shown nominations on all pages. */
async function readRow(
  { nominations }: QueueDeps,
  { shown, all, scope }: OpenedRow,
  first: HeldCount,
  { cursor }: QueuePosition,
): Promise<ScannedPage & { readonly total: number }> {
  const blockedIds = shown.flatMap(({ blockedId }) => blockedId ?? []);
  if (blockedIds.length === shown.length)
    return { ...(await loadByIds(nominations, blockedIds, cursor)), total: blockedIds.length };

  if (first.holder === returnedHolder && scope !== "national")
    return { ...(await listReturned(nominations, { cursor, scope })), isFull: false, total: sumCounts(shown) };

  const { queue, wanted, scanSize } = planScan(first, shown, all);
  const scan = { cursor, scanSize, limit: queuePageSize };
  const page = await nominations.scanQueue(queue, { ...scan, isWanted: (one) => mayBeCounted(one, wanted) });
  return { ...page, total: sumCounts(wanted) };
}

/** A frozen or duplicated nomination has a counter of its own, which names it. */
async function loadByIds(
  nominations: QueueDeps["nominations"],
  ids: readonly string[],
  afterId = "",
): Promise<ScannedPage> {
  const rest = ids.filter((id) => id > afterId).toSorted();
  const next = rest.length > queuePageSize ? rest[queuePageSize - 1] : undefined;
  const items = await nominations.findMany(rest.slice(0, queuePageSize));
  return { items, isFull: next !== undefined, ...(next !== undefined && { next }) };
}

/** A province's own returned dossiers have no queue, so they are picked from its open nominations. */
async function listReturned(
  nominations: QueueDeps["nominations"],
  { cursor, scope }: { readonly cursor: string | undefined; readonly scope: OpenScope },
): Promise<Page<Nomination>> {
  if (scope === "national") return nominations.listReturned(cursor);

  const { items, ...paging } = await nominations.listOpen(cursor, returnedScanSize, scope);
  const ids = items.filter(({ state }) => state === "returned").map(({ id }) => id);
  const current = await nominations.findMany(ids);
  return { ...paging, items: current.toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id)) };
}

type HeldQuery = {
  readonly scope: OpenScope;
  /** Undefined for the units with a returned dossier. */
  readonly seat: Seat | undefined;
  readonly isOverdueOnly: boolean;
  readonly isWanted: (nomination: Nomination) => boolean;
  readonly limit: number;
};

/** Loads the nominations that a holder has to review, put to a vote or revise, oldest deadline first. */
export async function loadHeldNominations(
  { clock, nominations }: QueueDeps,
  { seat, scope, isOverdueOnly, isWanted, limit }: HeldQuery,
): Promise<Nomination[]> {
  const readQueue = async (listPage: (cursor: string | undefined) => Promise<Page<Nomination>>) => {
    const found: Nomination[] = [];
    let cursor: string | undefined;
    do {
      const { items, next } = await listPage(cursor);
      found.push(
        ...items.filter(
          (one) => isInScope(one, scope) && isWanted(one) && (!isOverdueOnly || isPastStoredDue(one, clock.now())),
        ),
      );
      // Votes that have passed to the desk sort before the order by deadline begins.
      const isPastOverdue = items.some(({ due = "9", wait }) => due >= clock.now() && !wait?.passedOn);
      cursor = isOverdueOnly && isPastOverdue ? undefined : next;
    } while (cursor !== undefined && found.length < limit);
    return found;
  };
  const queues = await Promise.all(
    seat
      ? [false, true].map((votes) => readQueue((cursor) => nominations.listByHolder(seat, cursor, votes)))
      : [readQueue((cursor) => listReturned(nominations, { cursor, scope }))],
  );
  return queues
    .flat()
    .toSorted((a, b) => (a.due ?? "9").localeCompare(b.due ?? "9"))
    .slice(0, limit);
}
