import { mkdir, realpath } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { join } from "node:path";
import type { Access, Caller } from "../../access.ts";
import { describeError } from "../../errors.ts";
import {
  parseJsonBody,
  readRequestBody,
  type Emulator,
  startLoopbackServer,
  ServiceError,
  identifyCaller,
} from "../emulator.ts";
import { type SendDynamodbRequest, createAuthorizer, toDynamodbError } from "./authorizer.ts";
import { findDatabaseBinary, superviseDatabase } from "./database.ts";
import { claimDatabaseFolder } from "./folder-owner.ts";
import { createForwarder } from "./forward.ts";
import { createIndexLagger, type IndexLag } from "./index-lag.ts";
import { purgeDeletedRows } from "./purge-deleted-rows.ts";
import { createRowShuffler } from "./row-shuffler.ts";
import { ensureTable, type TableDefinition } from "./tables.ts";

const maxBodyBytes = 16 * 1024 * 1024;

type Options = {
  /** The folder of the database file. Only one host may use it at a time. */
  readonly folder: string;
  readonly access: Access;
  readonly tables: { readonly work: TableDefinition; readonly ballots: TableDefinition };
  readonly port?: number;
  readonly indexLag?: IndexLag | undefined;
};

/** The DynamoDB emulator, with direct access for functions that run in this process. */
export type DynamodbEmulator = Emulator & {
  readonly pid: number;
  readonly clientFor: (caller: Caller) => SendDynamodbRequest;
  /** The number of in-process requests so far. */
  readonly requestCount: () => number;
  /** Brings the indexes up to date, and makes them lag from now on if `lag` is given. */
  readonly setIndexLag: (lag?: IndexLag) => Promise<void>;
  /** Shows all writes so far in lagging indexes. Later ones lag again. */
  readonly catchUpIndexes: () => Promise<void>;
};

/** Starts the DynamoDB emulator: a dynoxide child process behind a proxy that enforces each caller's grants. */
export async function startDynamodb({
  folder,
  access,
  tables,
  port = 0,
  indexLag,
}: Options): Promise<DynamodbEmulator> {
  const binary = findDatabaseBinary();
  await mkdir(folder, { recursive: true });
  const file = join(await realpath(folder), "tables.sqlite");

  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(await claimDatabaseFolder(folder, file));
  try {
    purgeDeletedRows(file);
  } catch (error) {
    // The rewrite needs free space of twice the file's size, and a full disk must not stop the start.
    console.error(`suy-ton: erased data may still be readable in ${file}: ${describeError(error)}`);
  }
  const shuffler = createRowShuffler(file, tables.ballots.TableName);
  cleanup.defer(shuffler.end);
  const database = await superviseDatabase(binary, file);
  cleanup.defer(database.stop);
  const { forward, close } = createForwarder(database);
  cleanup.defer(close);

  const operate = (operation: string, input: unknown) => forward(operation, JSON.stringify(input), false);
  await Promise.all([ensureTable(operate, tables.work), ensureTable(operate, tables.ballots)]);
  shuffler.begin();
  const lagger = createIndexLagger(forward, tables.work);
  const setIndexLag = (lag?: IndexLag) => (lag ? lagger.start(lag) : lagger.stop());
  await setIndexLag(indexLag);
  if (indexLag) cleanup.defer(lagger.stop);
  const names = { work: tables.work.TableName, ballots: tables.ballots.TableName };
  const clientFor = createAuthorizer(names, shuffler.wrap(lagger.forward));
  const handle = async (request: IncomingMessage) => {
    const body = await readRequestBody(request, maxBodyBytes);
    return clientFor(identifyCaller(request, access))(parseOperation(request), parseJsonBody(body));
  };
  const proxy = await startLoopbackServer(async (request, response) => {
    const { status, body } = await handle(request).catch((error: unknown) => {
      if (error instanceof ServiceError) return toDynamodbError(error);
      throw error;
    });
    response.writeHead(status, { "content-type": "application/x-amz-json-1.0" });
    response.end(JSON.stringify(body));
  }, port);
  cleanup.defer(proxy.close);

  const running = cleanup.move();
  let requestCount = 0;
  return {
    url: proxy.url,
    clientFor: (caller) => {
      const send = clientFor(caller);
      return (operation, input) => {
        requestCount += 1;
        return send(operation, input);
      };
    },
    requestCount: () => requestCount,
    setIndexLag,
    catchUpIndexes: lagger.catchUp,
    get pid() {
      return database.pid();
    },
    close: () => running.disposeAsync(),
  };
}

function parseOperation({ headers }: IncomingMessage) {
  const target = headers["x-amz-target"];
  return typeof target === "string" ? target.slice(target.indexOf(".") + 1) : "";
}
