import { mkdir, realpath } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { join } from "node:path";
import type { Access, Caller } from "../../access.ts";
import { bodyOf, type Emulator, listening, Refusal, signedBy } from "../emulator.ts";
import { databaseBinary, runDatabase } from "./database.ts";
import { takeFolder } from "./folder-owner.ts";
import { forwarding } from "./forward.ts";
import { type AskDatabase, gate, refused } from "./gate.ts";
import { ensureTable, type TableDefinition } from "./tables.ts";
import { unordered } from "./unordered.ts";

const mostBytes = 16 * 1024 * 1024;

type Options = {
  /** Where the database keeps its file; one host at a time. */
  readonly folder: string;
  readonly access: Access;
  readonly tables: { readonly work: TableDefinition; readonly ballots: TableDefinition };
  readonly port?: number;
};

/** The database, also for whoever lives in this process. */
export type Dynamodb = Emulator & {
  readonly pid: number;
  readonly as: (caller: Caller) => AskDatabase;
  /** How often whoever lives in this process has asked. */
  readonly asked: () => number;
};

/** DynamoDB on this machine: a child process, behind a gate that knows who may do what. */
export const startDynamodb = async ({
  folder,
  access,
  tables,
  port = 0,
}: Options): Promise<Dynamodb> => {
  const binary = databaseBinary();
  await mkdir(folder, { recursive: true });
  const file = join(await realpath(folder), "tables.sqlite");

  await using started = new AsyncDisposableStack();
  started.defer(await takeFolder(folder, file));
  const order = unordered(file, tables.ballots.TableName);
  started.defer(order.end);
  const database = await runDatabase(binary, file);
  started.defer(database.stop);
  const { forward, close } = forwarding(database);
  started.defer(close);

  const operate = (operation: string, input: unknown) =>
    forward(operation, JSON.stringify(input), false);
  await Promise.all([ensureTable(operate, tables.work), ensureTable(operate, tables.ballots)]);
  order.begin();
  const names = { work: tables.work.TableName, ballots: tables.ballots.TableName };
  const as = gate(names, order.watching(forward));
  const answer = async (request: IncomingMessage) => {
    const body = await bodyOf(request, mostBytes);
    return as(signedBy(request, access))(operationOf(request), jsonOf(body));
  };
  const proxy = await listening(async (request, response) => {
    const { status, body } = await answer(request).catch((error: unknown) => {
      if (error instanceof Refusal) return refused(error);
      throw error;
    });
    response.writeHead(status, { "content-type": "application/x-amz-json-1.0" });
    response.end(JSON.stringify(body));
  }, port);
  started.defer(proxy.close);

  const running = started.move();
  let asked = 0;
  return {
    url: proxy.url,
    as: (caller) => {
      const ask = as(caller);
      return (operation, input) => {
        asked += 1;
        return ask(operation, input);
      };
    },
    asked: () => asked,
    get pid() {
      return database.pid();
    },
    close: () => running.disposeAsync(),
  };
};

const operationOf = ({ headers }: IncomingMessage) => {
  const target = headers["x-amz-target"];
  return typeof target === "string" ? target.slice(target.indexOf(".") + 1) : "";
};

const jsonOf = (body: Buffer): unknown => {
  try {
    return JSON.parse(body.toString());
  } catch {
    throw new Refusal("SerializationException", "The body is not JSON.");
  }
};
