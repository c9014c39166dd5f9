import { rmSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { json } from "node:stream/consumers";
import { accessFor, operator } from "../../infra/local/access.ts";
import type { AskDatabase } from "../../infra/local/emulators/dynamodb/gate.ts";
import { placeOfDatabase } from "../../infra/local/emulators/dynamodb/near-client.ts";
import { startDynamodb } from "../../infra/local/emulators/dynamodb/start-dynamodb.ts";
import { listening } from "../../infra/local/emulators/emulator.ts";
import { startKms } from "../../infra/local/emulators/kms/start-kms.ts";
import { product } from "../../infra/local/product.ts";
import { tables } from "../../infra/local/tables.ts";

/**
 * The embedded database and keys with the product's own tables, and the surroundings in which an
 * adapter finds them. `close` puts the surroundings back; the next to ask gets the same stores, empty.
 */
export const embeddedStores = async (through: Through = (ask) => ask) => {
  const stores = idle.pop() ?? (await startStores());
  const { dynamodb, kms, keys, file } = stores;
  const before = { ...process.env };
  const ask = dynamodb.as({ name: operator, grants: "everything" });
  const usesAwsSdk = process.env["TEST_DYNAMODB_CLIENT"] === "aws-sdk";
  const endpoint = usesAwsSdk ? await serveOverHttp(through(ask)) : undefined;
  // Left unset for the SDK, so that an adapter that still got the in-process client fails.
  Reflect.set(globalThis, placeOfDatabase, usesAwsSdk ? undefined : through(ask));
  Object.assign(process.env, {
    AWS_REGION: product.region,
    AWS_ACCESS_KEY_ID: keys.accessKeyId,
    AWS_SECRET_ACCESS_KEY: keys.secretAccessKey,
    AWS_ENDPOINT_URL_DYNAMODB: endpoint?.url ?? dynamodb.url,
    AWS_ENDPOINT_URL_KMS: kms.url,
  });
  return {
    tableName: product.tables.work,
    ballotTableName: product.tables.ballots,
    ballotKey: product.keys.ballots,
    dynamodbUrl: dynamodb.url,
    databaseFile: file,
    /** Fills the tables, or copies what the same filling left before. */
    fill: async (named: string, filling: () => Promise<void>) => {
      const earlier = filled.get(named);
      if (earlier !== undefined) {
        become(file, earlier);
        return;
      }
      await filling();
      filled.set(named, copyOf(stores));
    },
    /** Copies all rows; the answer puts them back. */
    keep: () => {
      const copy = copyOf(stores);
      return () => {
        become(file, copy);
      };
    },
    close: async (): Promise<void> => {
      process.env = before;
      become(file);
      idle.push(stores);
      await endpoint?.close();
    },
  };
};

/** Puts a test's interceptor behind an endpoint that the AWS SDK can call. */
const serveOverHttp = (ask: AskDatabase) =>
  listening(async (request, response) => {
    const [, operation = ""] = String(request.headers["x-amz-target"]).split(".");
    const { status, body } = await ask(operation, await json(request));
    response.writeHead(status, { "content-type": "application/x-amz-json-1.0" });
    response.end(JSON.stringify(body));
  });

/**
 * Stops the stores that `close` keeps running for reuse. A test runner ends its workers itself; any
 * other program must call this, or the open servers keep it from exiting.
 */
export const stopIdleStores = async (): Promise<void> => {
  await Promise.all(idle.splice(0).flatMap(({ dynamodb, kms }) => [dynamodb.close(), kms.close()]));
};

/** Stands between the adapters and their database, to count what is asked or to get in its way. */
export type Through = (ask: AskDatabase) => AskDatabase;

type Stores = Awaited<ReturnType<typeof startStores>>;

// Whoever runs the tests ends a process by this signal, which alone would leave the database behind.
process.once("SIGTERM", () => process.exit());

const idle: Stores[] = [];
const filled = new Map<string, string>();
let copies = 0;

const startStores = async () => {
  const folder = await mkdtemp(join(tmpdir(), "stores-"));
  const access = accessFor("a secret");
  const dynamodb = await startDynamodb({ folder: join(folder, "dynamodb"), access, tables });
  const kms = await startKms({ folder: join(folder, "kms"), access });
  process.once("exit", () => {
    rmSync(folder, { recursive: true, force: true });
  });
  const file = join(folder, "dynamodb/tables.sqlite");
  return { dynamodb, kms, keys: access.keysOf(operator), folder, file };
};

const copyOf = ({ folder, file }: Stores): string => {
  copies += 1;
  const copy = join(folder, `copy-${copies}.sqlite`);
  onFile(file, (database) => database.prepare("VACUUM INTO ?").run(copy));
  return copy;
};

/** Gives the tables the rows of a copy, or none. */
const become = (file: string, copy?: string): void => {
  onFile(file, (database) => {
    database.exec("PRAGMA synchronous = OFF");
    if (copy !== undefined) database.prepare("ATTACH ? AS filled").run(copy);
    const named = database.prepare(
      "SELECT name FROM sqlite_master WHERE type = 'table' AND name LIKE ?",
    );
    database.exec("BEGIN IMMEDIATE");
    for (const { name } of named.all(`${product.tables.work}%`)) {
      database.exec(`DELETE FROM main."${String(name)}"`);
      if (copy !== undefined)
        database.exec(`INSERT INTO main."${String(name)}" SELECT * FROM filled."${String(name)}"`);
    }
    database.exec("COMMIT");
  });
};

const onFile = (file: string, act: (database: DatabaseSync) => void): void => {
  const database = new DatabaseSync(file, { timeout: 5_000 });
  try {
    act(database);
  } finally {
    database.close();
  }
};
