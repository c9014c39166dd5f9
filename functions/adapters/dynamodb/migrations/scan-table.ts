import { deflateSync, inflateSync } from "node:zlib";
import type * as z from "zod";
import type { MigrationProgress } from "#functions/ports/migrations.ts";
import { ScanPosition } from "#schemas/runtime/data-format.ts";
import { scanPageRows } from "#schemas/runtime/tables.ts";
import { createTableClient } from "../table-client.ts";

/** Selects rows by the beginnings of their keys. */
type KeyPrefixes = {
  readonly PK: string;
  readonly SK?: string;
};

/** Several prefixes select the rows that match any of them, in one scan. */
type RowSelection = KeyPrefixes | readonly KeyPrefixes[];

type Fold<Row, State> = {
  /** The state is stored with the cursor, as compressed JSON in a row of at most 400 KB. */
  readonly state: z.ZodType<State>;
  readonly initial: State;
  readonly add: (state: State, rows: readonly Row[]) => Promise<State> | State;
  readonly finish: (state: State) => Promise<unknown>;
};

/**
 * The scans of one migration. A resumed migration must ask for the same scans in the same order, and gets only the
 * pages (at most 1 MB each) that it has not finished.
 */
export type MigrationScanner = {
  /** A page is finished when the loop asks for the next, so collect nothing across pages. */
  readonly pages: <Schema extends z.ZodType>(
    schema: Schema,
    prefixes: RowSelection,
  ) => AsyncIterable<readonly z.output<Schema>[]>;
  /** For a result that depends on all matching rows. */
  readonly fold: <Schema extends z.ZodType, State>(
    schema: Schema,
    prefixes: RowSelection,
    fold: Fold<z.output<Schema>, State>,
  ) => Promise<void>;
};

export type TableScanner = {
  readonly isEmpty: () => Promise<boolean>;
  readonly resume: (progress: Omit<MigrationProgress, "warn">) => MigrationScanner;
};

/** Reads the whole work table. Only migrations may do that. */
export function tableScanner(TableName: string): TableScanner {
  const client = createTableClient();

  async function* readPages<Schema extends z.ZodType>(
    schema: Schema,
    prefixes: RowSelection,
    after: ScanPosition["after"],
  ) {
    let next = after;
    do {
      const scan = {
        TableName,
        ConsistentRead: true,
        ...buildFilter(prefixes),
        ExclusiveStartKey: next,
        Limit: scanPageRows,
      };
      const { Items = [], LastEvaluatedKey } = await client.scan(scan);
      next = ScanPosition.shape.after.parse(LastEvaluatedKey);
      yield { rows: Items.map((item) => schema.parse(item)), next };
    } while (next !== undefined);
  }

  return {
    isEmpty: async () => {
      const scan = { TableName, ConsistentRead: true, Limit: 1 };
      const { Items = [] } = await client.scan(scan);
      return Items.length === 0;
    },

    resume: ({ position = { scan: 0 }, save }) => {
      let scanCount = 0;
      /** Undefined if an earlier attempt finished this scan. */
      const beginScan = (): ScanPosition | undefined => {
        const scan = scanCount;
        scanCount += 1;
        if (scan < position.scan) return undefined;
        return scan === position.scan ? position : { scan };
      };
      return {
        async *pages(schema, prefixes) {
          const start = beginScan();
          if (!start) return;
          for await (const { rows, next } of readPages(schema, prefixes, start.after)) {
            yield rows;
            await save(next ? { scan: start.scan, after: next } : { scan: start.scan + 1 });
          }
        },
        fold: async (schema, prefixes, fold) => {
          const start = beginScan();
          if (!start) return;
          let state = start.state === undefined ? fold.initial : fold.state.parse(unpack(start.state));
          for await (const { rows, next } of readPages(schema, prefixes, start.after)) {
            state = await fold.add(state, rows);
            if (next) await save({ scan: start.scan, after: next, state: pack(state) });
          }
          await fold.finish(state);
          await save({ scan: start.scan + 1 });
        },
      };
    },
  };
}

function buildFilter(selection: RowSelection) {
  const alternatives = [selection].flat().map(({ PK, SK }, index) => ({
    condition: `begins_with(PK, :pk${index})${SK ? ` AND begins_with(SK, :sk${index})` : ""}`,
    values: { [`:pk${index}`]: PK, ...(SK && { [`:sk${index}`]: SK }) },
  }));
  return {
    // AND binds more tightly than OR.
    FilterExpression: alternatives.map(({ condition }) => condition).join(" OR "),
    ExpressionAttributeValues: Object.fromEntries(alternatives.flatMap(({ values }) => Object.entries(values))),
  };
}

const pack = (state: unknown): string => deflateSync(JSON.stringify(state)).toString("base64");

const unpack = (packed: string): unknown => JSON.parse(inflateSync(Buffer.from(packed, "base64")).toString());
