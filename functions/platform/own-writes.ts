import { getRequestScope } from "./request-cache.ts";

type RowKey = { readonly PK: string; readonly SK: string };

/** A row that was written so recently that an index may not show it yet. */
export type WrittenRow = RowKey & {
  /** The index partitions that the write put it in. Undefined for a row of an earlier request. */
  readonly partitions?: readonly string[];
  /**
   * Set if a page may list it, so that the visitor's next requests must know of it too. When there are too many, the
   * records come before their details.
   */
  readonly shownAs?: "detail" | "record";
};

type OwnWrites = { isViewOnly: boolean; isOnRecord: boolean; readonly rows: Map<string, WrittenRow> };

/** A sweep writes without bound. Its earlier rows have long reached the index. */
const maxRows = 200;

const byScope = new WeakMap<object, OwnWrites>();

function findOwnWrites(): OwnWrites | undefined {
  const scope = getRequestScope();
  if (!scope) return undefined;
  return byScope.getOrInsertComputed(scope, () => ({
    isViewOnly: false,
    isOnRecord: false,
    rows: new Map<string, WrittenRow>(),
  }));
}

/** Makes the index queries of the current request or step read these rows by key. */
export function noteOwnWrites(written: readonly WrittenRow[]): void {
  const rows = findOwnWrites()?.rows;
  if (!rows) return;
  for (const row of written) {
    const id = JSON.stringify([row.PK, row.SK]);
    const earlier = rows.get(id);
    // An update keeps the index keys that it does not name.
    const partitions = earlier ? earlier.partitions?.concat(row.partitions ?? []) : row.partitions;
    const { partitions: _own, ...rest } = row;
    rows.delete(id);
    rows.set(id, { ...rest, ...(partitions && { partitions: [...new Set(partitions)] }) });
  }
  for (const id of [...rows.keys()].slice(0, -maxRows)) rows.delete(id);
}

/** Lists what the current request or step, or its visitor just before, has written, oldest first. */
export const listOwnWrites = (): WrittenRow[] => [...(findOwnWrites()?.rows.values() ?? [])];

/** Says that the current request decides nothing, so that its lists may lag behind other people. */
export function markViewOnly(): void {
  const found = findOwnWrites();
  if (found) found.isViewOnly = true;
}

export const isViewOnly = (): boolean => findOwnWrites()?.isViewOnly === true;

/** Says that what the current request has posted is on record: it has written that, or an earlier request has. */
export function markOnRecord(): void {
  const found = findOwnWrites();
  if (found) found.isOnRecord = true;
}

export const isOnRecord = (): boolean => findOwnWrites()?.isOnRecord === true;
