import { rmSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { readTextFile, writeFileAtomically } from "../../host/data-folder/state-files.ts";
import { isRecord } from "../../is-record.ts";
import type { ForwardRequest } from "./forward.ts";

/** How long the table must be idle before its rows are shuffled. */
const idleDelayMs = 3_000;

/**
 * Hides the write order of a table's rows in the SQLite file, for ballot secrecy. It shuffles written partitions soon
 * after a write, at shutdown, and at startup if the last host was killed first.
 */
export function createRowShuffler(file: string, table: string) {
  const pendingFile = `${file}-ordered`;
  const pendingPartitions = new Set((readTextFile(pendingFile) ?? "").split("\n").filter(Boolean));
  let timer: NodeJS.Timeout | undefined;

  const shufflePending = () => {
    if (pendingPartitions.size === 0) return;
    try {
      shufflePartitions(file, table, [...pendingPartitions]);
      pendingPartitions.clear();
      rmSync(pendingFile, { force: true });
    } catch (error) {
      console.error("shuffling the ballot rows failed; the database file still shows their write order", error);
    }
  };
  const recordPartitions = (body: string) => {
    const known = pendingPartitions.size;
    for (const partition of listWrittenPartitions(body, table)) pendingPartitions.add(partition);
    if (pendingPartitions.size > known) writeFileAtomically(pendingFile, [...pendingPartitions].join("\n"));
  };
  const scheduleShuffle = () => {
    clearTimeout(timer);
    timer = setTimeout(shufflePending, idleDelayMs).unref();
  };
  return {
    /** Call once the table exists. */
    begin: () => {
      removeRowIds(file, table);
      shufflePending();
    },
    wrap:
      (forward: ForwardRequest): ForwardRequest =>
      async (operation, body, idempotent) => {
        const writes = !idempotent && body.includes(table);
        // Record the partitions before writing, so that the next host shuffles them if this one crashes.
        if (writes) recordPartitions(body);
        try {
          return await forward(operation, body, idempotent);
        } finally {
          if (writes) scheduleShuffle();
        }
      },
    /** Call after the database has stopped. */
    end: () => {
      clearTimeout(timer);
      shufflePending();
    },
  };
}

const partitionKeyPattern = /"PK":\{"S":"([^"\\]+)"/g;

/**
 * Lists the partitions that a request writes in `table`. A ballot's transaction also writes to the work table, and each
 * of those keys would cost a shuffle of its neighbours here.
 */
function listWrittenPartitions(body: string, table: string): string[] {
  const input: unknown = JSON.parse(body);
  const items = isRecord(input) ? input["TransactItems"] : undefined;
  const writes = Array.isArray(items) ? items.map((item) => JSON.stringify(item)) : [body];
  return writes
    .filter((write) => write.includes(table))
    .flatMap((write) => [...write.matchAll(partitionKeyPattern)])
    .map(([, partition = ""]) => partition);
}

/** How many rows on each side of a partition may have shared a SQLite page with it. */
const neighbourRows = 300;

/**
 * Rewrites the rows of partitions in random order and truncates the WAL. SQLite allocates space in arrival order,
 * leaves fragments of moved rows behind and logs a transaction's writes together, so the file would otherwise reveal
 * which ballot came with which voter.
 */
function shufflePartitions(file: string, table: string, pendingPartitions: readonly string[]): void {
  const database = new DatabaseSync(file, { timeout: 5_000 });
  try {
    // Overwrite deleted content, and keep the temporary table off the disk.
    database.exec("PRAGMA secure_delete = ON; PRAGMA temp_store = MEMORY; BEGIN IMMEDIATE");
    const findBoundary = (after: boolean, partition: string) =>
      database
        .prepare(
          `SELECT pk, sk FROM "${table}" WHERE pk ${after ? "> ? ORDER BY pk, sk" : "< ? ORDER BY pk DESC, sk DESC"}
           LIMIT 1 OFFSET ${neighbourRows}`,
        )
        .get(`S:${partition}`) ?? { pk: after ? "T" : "", sk: "" };
    for (const partition of pendingPartitions) {
      const [first, last] = [findBoundary(false, partition), findBoundary(true, partition)];
      const between = "(pk, sk) > (:a, :b) AND (pk, sk) < (:c, :d)";
      const ends = {
        a: first["pk"] ?? "",
        b: first["sk"] ?? "",
        c: last["pk"] ?? "",
        d: last["sk"] ?? "",
      };
      database.prepare(`CREATE TEMP TABLE moved AS SELECT * FROM "${table}" WHERE ${between}`).run(ends);
      database.prepare(`DELETE FROM "${table}" WHERE ${between}`).run(ends);
      database.exec(`INSERT INTO "${table}" SELECT * FROM moved ORDER BY random(); DROP TABLE moved`);
    }
    database.exec("COMMIT; PRAGMA wal_checkpoint(TRUNCATE)");
  } finally {
    database.close();
  }
}

/** Converts the table to WITHOUT ROWID, once, because row ids reveal the insertion order. */
function removeRowIds(file: string, table: string): void {
  const database = new DatabaseSync(file, { timeout: 5_000 });
  try {
    const find = database.prepare("SELECT sql FROM sqlite_master WHERE type = 'table' AND name = ?");
    const definition = find.get(table)?.["sql"];
    if (typeof definition !== "string" || /\bWITHOUT\s+ROWID\s*$/i.test(definition)) return;
    database.exec(`
      BEGIN IMMEDIATE;
      CREATE TABLE "${table} by key" ${definition.slice(definition.indexOf("("))} WITHOUT ROWID;
      INSERT INTO "${table} by key" SELECT * FROM "${table}" ORDER BY random();
      DROP TABLE "${table}";
      ALTER TABLE "${table} by key" RENAME TO "${table}";
      COMMIT;
      VACUUM;
      PRAGMA wal_checkpoint(TRUNCATE);
    `);
  } finally {
    database.close();
  }
}
