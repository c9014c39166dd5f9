import * as z from "zod";
import { scanPageRows } from "#schemas/runtime/tables.ts";
import type { ForwardRequest } from "./forward.ts";
import { ensureTable, type TableDefinition } from "./tables.ts";

export type IndexLag = {
  /** Epoch milliseconds. */
  readonly now: () => number;
  /** Returns how long the indexes take to show the next write. */
  readonly nextDelayMs: () => number;
};

/** Spreads the delays evenly between 0 and `maxMs`, in the same order on every run. */
export function spreadDelays(maxMs: number): IndexLag["nextDelayMs"] {
  const goldenRatio = (1 + Math.sqrt(5)) / 2;
  let count = 0;
  return () => {
    count += 1;
    return ((count * goldenRatio) % 1) * maxMs;
  };
}

const Item = z.looseObject({ PK: z.object({ S: z.string() }), SK: z.object({ S: z.string() }) });
type Item = z.infer<typeof Item>;
const Write = z.object({ TableName: z.string(), Item: Item.optional(), Key: Item.optional() });
const Transaction = z.object({ TransactItems: z.array(z.record(z.string(), Write)) });
const IndexQuery = z.looseObject({ TableName: z.string(), IndexName: z.string() });
const ScanResult = z.object({ Items: z.array(Item), LastEvaluatedKey: Item.optional() });
const BatchResult = z.object({ Responses: z.record(z.string(), z.array(Item)) });

/** An item as a write left it, or without `item` its deletion. */
type Version = { readonly key: Item; readonly item: Item | undefined; readonly dueMs: number };

const maxBatchWrites = 25;
const idOf = ({ PK, SK }: Item) => JSON.stringify([PK.S, SK.S]);

/**
 * Makes a table's indexes eventually consistent, as they are on AWS. Once started, index queries read a copy of the
 * table, which receives each write after a delay.
 */
export function createIndexLagger(forward: ForwardRequest, table: TableDefinition) {
  const { TableName } = table;
  const copyName = `lagging-${TableName}`;
  const operate = (operation: string, input: unknown) => forward(operation, JSON.stringify(input), true);
  const call = async (operation: string, input: unknown): Promise<unknown> => {
    const { status, body } = await operate(operation, input);
    if (status !== 200) throw new Error(`${operation} failed for the lagging indexes: ${body}`);
    return JSON.parse(body);
  };

  let lag: IndexLag | undefined;
  /** The versions that the copy has yet to receive, oldest first for each item. */
  const pending = new Map<string, Version[]>();
  let queue: Promise<unknown> = Promise.resolve();
  /** Runs one task at a time, so that an item's versions keep their order. */
  const inTurn = (task: () => Promise<void>): Promise<void> => {
    const done = queue.then(task);
    queue = Promise.allSettled([done]);
    return done;
  };

  const writeCopy = async (versions: readonly Pick<Version, "item" | "key">[]) => {
    const requests = versions.map(({ key, item }) =>
      item ? { PutRequest: { Item: item } } : { DeleteRequest: { Key: key } },
    );
    for (let at = 0; at < requests.length; at += maxBatchWrites) {
      const RequestItems = { [copyName]: requests.slice(at, at + maxBatchWrites) };
      await call("BatchWriteItem", { RequestItems });
    }
  };

  const recordVersions = async (Keys: readonly Item[], dueMs: number) => {
    const RequestItems = { [TableName]: { Keys, ConsistentRead: true } };
    const { Responses } = BatchResult.parse(await call("BatchGetItem", { RequestItems }));
    const items = new Map(Responses[TableName]?.map((item) => [idOf(item), item]));
    for (const key of Keys) {
      const id = idOf(key);
      pending.set(id, [...(pending.get(id) ?? []), { key, item: items.get(id), dueMs }]);
    }
  };

  const applyDueVersions = async (nowMs: number) => {
    const due: Version[] = [];
    for (const [id, versions] of pending) {
      const firstLate = versions.findIndex(({ dueMs }) => dueMs > nowMs);
      due.push(...versions.splice(0, firstLate === -1 ? versions.length : firstLate).slice(-1));
      if (versions.length === 0) pending.delete(id);
    }
    await writeCopy(due);
  };

  const stop = () =>
    inTurn(async () => {
      lag = undefined;
      pending.clear();
      if ((await operate("DescribeTable", { TableName: copyName })).status === 200)
        await call("DeleteTable", { TableName: copyName });
    });

  const laggingForward: ForwardRequest = async (operation, body, idempotent) => {
    const current = lag;
    if (!current) return forward(operation, body, idempotent);
    const input: unknown = JSON.parse(body);
    const query = IndexQuery.safeParse(input).data;
    if (query?.TableName === TableName) {
      const nowMs = current.now();
      await inTurn(() => applyDueVersions(nowMs));
      return operate(operation, { ...query, TableName: copyName });
    }
    const response = await forward(operation, body, idempotent);
    const keys = idempotent || response.status !== 200 ? [] : listWrittenKeys(input, TableName);
    if (keys.length === 0) return response;
    const dueMs = current.now() + current.nextDelayMs();
    await inTurn(() => recordVersions(keys, dueMs));
    return response;
  };

  return {
    forward: laggingForward,
    /** The indexes show all earlier writes at once. Call it while nothing writes. */
    start: async (next: IndexLag): Promise<void> => {
      await stop();
      await ensureTable(operate, { ...table, TableName: copyName });
      let ExclusiveStartKey: Item | undefined;
      do {
        const page = ScanResult.parse(await call("Scan", { TableName, Limit: scanPageRows, ExclusiveStartKey }));
        await writeCopy(page.Items.map((item) => ({ key: item, item })));
        ExclusiveStartKey = page.LastEvaluatedKey;
      } while (ExclusiveStartKey);
      lag = next;
    },
    catchUp: () => inTurn(() => applyDueVersions(Infinity)),
    /** Also removes the copy that a killed host left. */
    stop,
  };
}

function listWrittenKeys(input: unknown, TableName: string): Item[] {
  const writes =
    Transaction.safeParse(input).data?.TransactItems.flatMap((item) => Object.values(item)) ??
    Write.array().safeParse([input]).data ??
    [];
  return writes
    .filter((write) => write.TableName === TableName)
    .flatMap((write) => write.Item ?? write.Key ?? [])
    .map(({ PK, SK }) => ({ PK, SK }));
}
