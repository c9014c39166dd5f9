import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import * as z from "zod";
import { Execution, ExecutionSummary, type ExecutionStatus } from "./execution.ts";
import type { HistoryEvent } from "./transition.ts";

const schemaSql = `
  CREATE TABLE IF NOT EXISTS machines (
    arn TEXT PRIMARY KEY, name TEXT NOT NULL, role TEXT NOT NULL, revision INTEGER NOT NULL,
    created REAL NOT NULL
  );
  CREATE TABLE IF NOT EXISTS revisions (id INTEGER PRIMARY KEY, definition TEXT NOT NULL);
  CREATE TABLE IF NOT EXISTS executions (
    id INTEGER PRIMARY KEY, arn TEXT NOT NULL UNIQUE, machine TEXT NOT NULL, name TEXT NOT NULL,
    revision INTEGER NOT NULL, role TEXT NOT NULL, status TEXT NOT NULL, state TEXT NOT NULL,
    input TEXT NOT NULL, output TEXT, error TEXT, cause TEXT,
    started REAL NOT NULL, stopped REAL, deadline REAL,
    due REAL, moves INTEGER NOT NULL, events INTEGER NOT NULL, position TEXT NOT NULL
  );
  CREATE INDEX IF NOT EXISTS executions_due ON executions (due) WHERE due IS NOT NULL;
  CREATE INDEX IF NOT EXISTS executions_machine ON executions (machine, id);
  CREATE INDEX IF NOT EXISTS executions_running ON executions (id) WHERE status = 'RUNNING';
  CREATE TABLE IF NOT EXISTS events (
    execution INTEGER NOT NULL, id INTEGER NOT NULL, type TEXT NOT NULL, at REAL NOT NULL,
    details TEXT, PRIMARY KEY (execution, id)
  ) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS tokens (
    token TEXT PRIMARY KEY, execution INTEGER NOT NULL
  ) WITHOUT ROWID;
`;

/** Opens the Step Functions emulator's SQLite file and locks out other engines. A backup can still read it. */
export function openStatesDatabase(file: string, syncsCommits = false): DatabaseSync {
  if (file !== ":memory:") mkdirSync(dirname(file), { recursive: true });
  const database = new DatabaseSync(file);
  if (file !== ":memory:") {
    database.prepare("ATTACH ? AS owner").run(`${file}-owner`);
    // In this locking mode, the lock is held until the connection closes.
    database.exec("PRAGMA owner.locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT;");
  }
  // In WAL mode, commits survive a killed process. Only with FULL do they survive a power cut.
  database.exec("PRAGMA main.journal_mode = WAL;");
  database.exec(`PRAGMA main.synchronous = ${syncsCommits ? "FULL" : "NORMAL"};`);
  database.exec(schemaSql);
  return database;
}

const MachineRow = z.object({
  arn: z.string(),
  name: z.string(),
  role: z.string(),
  revision: z.number(),
  created: z.number(),
  definition: z.string(),
});

export type StoredMachine = z.infer<typeof MachineRow>;

/**
 * Creates the store of state machines. It keeps every revision, because a running execution uses the one it started
 * with.
 */
export function createMachineStore(database: DatabaseSync) {
  const columns = "SELECT arn, name, role, revision, created, definition FROM machines";
  const select = `${columns} JOIN revisions ON revisions.id = revision`;
  const byArn = database.prepare(`${select} WHERE arn = ?`);
  const after = database.prepare(`${select} WHERE name > ? ORDER BY name LIMIT ?`);
  const addRevision = database.prepare("INSERT INTO revisions (definition) VALUES (?)");
  const put = database.prepare(
    `INSERT INTO machines (arn, name, role, revision, created) VALUES (?, ?, ?, ?, ?)
     ON CONFLICT (arn) DO UPDATE SET role = excluded.role, revision = excluded.revision`,
  );
  const definition = database.prepare("SELECT definition FROM revisions WHERE id = ?");

  return {
    find: (arn: string): StoredMachine | undefined => MachineRow.optional().parse(byArn.get(arn)),
    page: (name: string, size: number) => z.array(MachineRow).parse(after.all(name, size)),
    definitionOf: (revision: number) => z.object({ definition: z.string() }).parse(definition.get(revision)).definition,
    put: (machine: Omit<StoredMachine, "revision">): number => {
      const revision = Number(addRevision.run(machine.definition).lastInsertRowid);
      put.run(machine.arn, machine.name, machine.role, revision, machine.created);
      return revision;
    },
  };
}

export type MachineStore = ReturnType<typeof createMachineStore>;

type ExecutionPageQuery = {
  readonly machine: string;
  readonly status: ExecutionStatus | undefined;
  readonly before: number;
  readonly size: number;
};

export function createExecutionStore(database: DatabaseSync) {
  const insert = database.prepare(
    `INSERT INTO executions (arn, machine, name, revision, role, status, state, input, started,
       deadline, due, moves, events, position)
     VALUES (:arn, :machine, :name, :revision, :role, 'RUNNING', :state, :input, :started,
       :deadline, :due, 1, :events, :position)`,
  );
  const save = database.prepare(
    `UPDATE executions SET status = :status, state = :state, output = :output, error = :error,
       cause = :cause, stopped = :stopped, due = :due, moves = :moves, events = :events,
       position = :position
     WHERE id = :id AND moves = :moves - 1 AND status = 'RUNNING'`,
  );
  const byArn = database.prepare("SELECT * FROM executions WHERE arn = ?");
  const byId = database.prepare("SELECT * FROM executions WHERE id = ?");
  const running = database.prepare("SELECT * FROM executions WHERE status = 'RUNNING' ORDER BY id");
  const due = database.prepare("SELECT * FROM executions WHERE due <= ? ORDER BY due, id");
  const nextDue = database.prepare("SELECT min(due) AS due FROM executions WHERE due IS NOT NULL");
  const selectSummary = "SELECT id, arn, machine, name, status, state, started, stopped FROM executions";
  const all = database.prepare(`${selectSummary} ORDER BY id`);
  const page = database.prepare(
    `${selectSummary} WHERE machine = :machine AND id < :before AND (:status IS NULL OR status = :status)
     ORDER BY id DESC LIMIT :size`,
  );
  const addToken = database.prepare("INSERT INTO tokens (token, execution) VALUES (?, ?)");
  const byToken = database.prepare(
    "SELECT e.* FROM tokens t JOIN executions e ON e.id = t.execution WHERE t.token = ?",
  );
  const parseOptional = (row: unknown) => Execution.optional().parse(row);

  return {
    find: (arn: string) => parseOptional(byArn.get(arn)),
    get: (id: number) => Execution.parse(byId.get(id)),
    findByToken: (token: string) => parseOptional(byToken.get(token)),
    running: () => z.array(Execution).parse(running.all()),
    due: (now: number) => z.array(Execution).parse(due.all(now)),
    nextDue: () => z.object({ due: z.number().nullable() }).parse(nextDue.get()).due ?? undefined,
    list: () => z.array(ExecutionSummary).parse(all.all()),
    page: ({ status, ...rest }: ExecutionPageQuery) =>
      z.array(ExecutionSummary).parse(page.all({ ...rest, status: status ?? null })),
    addToken: (token: string, execution: number) => addToken.run(token, execution),
    insert: (execution: Omit<Execution, "id" | "status" | "moves" | EndFields>): number => {
      const { deadline, due: first, position, ...rest } = execution;
      const { lastInsertRowid } = insert.run({
        ...rest,
        deadline: deadline ?? null,
        due: first ?? null,
        position: JSON.stringify(position),
      });
      return Number(lastInsertRowid);
    },
    /**
     * Saves with an optimistic lock on `moves`. Returns false if another save came first or the execution has ended.
     */
    save: (execution: Execution): boolean => {
      const { id, status, state, moves, events, position } = execution;
      const { changes } = save.run({
        id,
        status,
        state,
        moves,
        events,
        position: JSON.stringify(position),
        output: execution.output ?? null,
        error: execution.error ?? null,
        cause: execution.cause ?? null,
        stopped: execution.stopped ?? null,
        due: execution.due ?? null,
      });
      return changes === 1;
    },
  };
}

type EndFields = "output" | "error" | "cause" | "stopped";

/** The SQLite store of executions and their task tokens. */
export type ExecutionStore = ReturnType<typeof createExecutionStore>;

const EventRow = z.object({
  id: z.number(),
  type: z.string(),
  at: z.number(),
  details: z.union([z.string(), z.null()]),
});

export type StoredEvent = z.infer<typeof EventRow>;

type EventPageQuery = {
  readonly execution: number;
  readonly from: number;
  readonly size: number;
  readonly backwards: boolean;
};

/** Creates the append-only store of execution histories. */
export function createHistoryStore(database: DatabaseSync) {
  const insert = database.prepare("INSERT INTO events (execution, id, type, at, details) VALUES (?, ?, ?, ?, ?)");
  const select = "SELECT id, type, at, details FROM events WHERE execution = ?";
  const forwards = database.prepare(`${select} AND id >= ? ORDER BY id LIMIT ?`);
  const backwards = database.prepare(`${select} AND id <= ? ORDER BY id DESC LIMIT ?`);

  return {
    /** Appends events, numbering them after the `before` existing ones. */
    append: (execution: number, before: number, at: number, events: readonly HistoryEvent[]) => {
      for (const [index, { type, details }] of events.entries()) {
        const text = details ? JSON.stringify({ [details.key]: details.value }) : null;
        insert.run(execution, before + index + 1, type, at, text);
      }
    },
    page: ({ execution, from, size, backwards: back }: EventPageQuery): readonly StoredEvent[] =>
      z.array(EventRow).parse((back ? backwards : forwards).all(execution, from, size)),
  };
}

/** The append-only SQLite store of execution histories. */
export type HistoryStore = ReturnType<typeof createHistoryStore>;
