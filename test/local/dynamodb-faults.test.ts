// @module-tag long

import { spawn } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { DynamoDBClient, GetItemCommand, PutItemCommand, QueryCommand, ScanCommand } from "@aws-sdk/client-dynamodb";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { createAccess, operator } from "#infra/local/access.ts";
import { findProcessesWithArgs } from "#infra/local/emulators/dynamodb/processes.ts";
import { startDynamodb } from "#infra/local/emulators/dynamodb/start-dynamodb.ts";
import { tables } from "#test/support/embedded-tables.ts";

const access = createAccess("a secret", {});
const credentials = access.credentialsFor(operator);
const itemOf = (pk: string) => ({ pk: { S: pk }, sk: { S: "x" } });
const put = (pk: string) => new PutItemCommand({ TableName: "work", Item: itemOf(pk) });
const get = (pk: string) => new GetItemCommand({ TableName: "work", Key: itemOf(pk) });

const clientOf = (endpoint: string) => new DynamoDBClient({ endpoint, region: "local", credentials, maxAttempts: 5 });

const spawnHostIn = async (folder: string) => {
  const script = join(import.meta.dirname, "../support/host-of-dynamodb.ts");
  const host = spawn(process.execPath, [script, folder], { stdio: ["ignore", "pipe", "inherit"] });
  const [line] = await once(host.stdout, "data");
  return { host, ...(JSON.parse(String(line)) as { url: string; pid: number }) };
};

/** Resolves once this process has received the given number of HTTP requests. */
const requestsReceived = (total: number) =>
  new Promise<void>((resolve) => {
    let left = total;
    const count = () => {
      left -= 1;
      if (left > 0) return;
      unsubscribe("http.server.request.start", count);
      resolve();
    };
    subscribe("http.server.request.start", count);
  });

let folder: string;
const started: Awaited<ReturnType<typeof startDynamodb>>[] = [];

const start = async (definitions: Parameters<typeof startDynamodb>[0]["tables"] = tables) => {
  const database = await startDynamodb({ folder, access, tables: definitions });
  started.push(database);
  return database;
};

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "dynamodb-faults-"));
});
afterEach(async () => {
  for (const database of started.splice(0)) await database.close();
  await rm(folder, { recursive: true });
});

describe("the embedded DynamoDB under faults", () => {
  it("keeps every acknowledged write when its process is killed", async () => {
    const database = await start();
    const client = clientOf(database.url);
    const names = Array.from({ length: 200 }, (_, number) => `item ${number}`);
    const first = database.pid;
    const writes = names.map(async (name, number) => {
      await client.send(put(name));
      if (number === 20) process.kill(database.pid, "SIGKILL");
    });
    await Promise.all(writes);
    const read = await Promise.all(names.map((name) => client.send(get(name))));
    expect(read.map(({ Item }) => Item)).toEqual(names.map(itemOf));
    expect(database.pid).not.toBe(first);
    client.destroy();
  });

  it("answers in-flight reads after its process is killed, without SDK retries", async () => {
    const database = await start();
    const client = new DynamoDBClient({
      endpoint: database.url,
      region: "local",
      credentials,
      maxAttempts: 1,
    });
    await client.send(put("a"));
    process.kill(database.pid, "SIGSTOP");
    const received = requestsReceived(10);
    const read = new ScanCommand({ TableName: "work" });
    const reads = Array.from({ length: 10 }, () => client.send(read));
    await received;
    // The proxy passes them on to the stopped database.
    await setTimeout(100);
    process.kill(database.pid, "SIGKILL");
    for (const { Items } of await Promise.all(reads)) expect(Items).toEqual([itemOf("a")]);
    client.destroy();
  });

  it("takes over the folder of a killed host and ends its orphaned process", async () => {
    const { host, url, pid } = await spawnHostIn(folder);
    const before = clientOf(url);
    await before.send(put("kept"));
    before.destroy();
    host.kill("SIGKILL");
    await once(host, "exit");
    expect(await findProcessesWithArgs(["--db-path", join(folder, "tables.sqlite")])).toEqual([pid]);

    const database = await start();
    const living = await findProcessesWithArgs(["--db-path", join(folder, "tables.sqlite")]);
    expect(living).toEqual([database.pid]);
    const after = clientOf(database.url);
    expect((await after.send(get("kept"))).Item).toEqual(itemOf("kept"));
    after.destroy();
    await database.close();
    expect(await findProcessesWithArgs(["--db-path", join(folder, "tables.sqlite")])).toEqual([]);
  });

  it("refuses a folder that a running host uses, and names that process", async () => {
    const { host, pid } = await spawnHostIn(folder);
    await expect(start()).rejects.toThrow(`in use by process ${host.pid}`);
    expect(await findProcessesWithArgs(["--db-path", join(folder, "tables.sqlite")])).toEqual([pid]);
    host.kill("SIGKILL");
    await once(host, "exit");
    await start();
  });

  it("names a corrupt file and starts nothing", async () => {
    await writeFile(join(folder, "tables.sqlite"), "not a database at all, ".repeat(100));
    await expect(start()).rejects.toThrow(/did not start on .*tables\.sqlite: .*not a valid SQLite database/);
    expect(await findProcessesWithArgs(["--db-path", join(folder, "tables.sqlite")])).toEqual([]);
  });

  it("adds a missing index to a table of an earlier version", async () => {
    const { GlobalSecondaryIndexes: _, ...bare } = tables.work;
    const work = { ...bare, AttributeDefinitions: tables.ballots.AttributeDefinitions };
    const earlier = await start({ ...tables, work });
    const writer = clientOf(earlier.url);
    const Item = { ...itemOf("a"), holder: { S: "Kon Tum" } };
    await writer.send(new PutItemCommand({ TableName: "work", Item }));
    writer.destroy();
    await earlier.close();

    const database = await start();
    const client = clientOf(database.url);
    const { Items } = await client.send(
      new QueryCommand({
        TableName: "work",
        IndexName: "byHolder",
        KeyConditionExpression: "holder = :holder",
        ExpressionAttributeValues: { ":holder": { S: "Kon Tum" } },
      }),
    );
    expect(Items).toEqual([Item]);
    client.destroy();
  });
});
