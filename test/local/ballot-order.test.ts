// @module-tag premerge

import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect, it, onTestFinished } from "vitest";
import { openBallotTable } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { dynamoBallotBoxes } from "#functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import { createAccess } from "#infra/local/access.ts";
import { databaseGlobalKey } from "#infra/local/emulators/dynamodb/in-process-client.ts";
import { startDynamodb } from "#infra/local/emulators/dynamodb/start-dynamodb.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { tableDefinitions } from "#infra/local/host/tables.ts";
import { pollUntil } from "#infra/scenarios/demo/browser.ts";
import { anId } from "#test/support/a-session.ts";

const table = localConfig.tables.ballots;
const sessionId = anId("s", 1);
const voters = Array.from({ length: 12 }, (_, at) => `voter-${(at * 7) % 12}`);

const aDatabase = async () => {
  const parent = await mkdtemp(join(tmpdir(), "order-"));
  onTestFinished(() => rm(parent, { recursive: true }));
  const folder = join(parent, "dynamodb");
  const access = createAccess("a secret");
  const start = () => startDynamodb({ folder, access, tables: tableDefinitions });
  const running = await start();
  const caller = { name: "the test", grants: "everything" } as const;
  Reflect.set(globalThis, databaseGlobalKey, running.clientFor(caller));
  return { folder, file: join(folder, "tables.sqlite"), running, start };
};

/** Casts distinct ballots in sequence and returns their ids in that order. */
const castAll = async () => {
  const boxes = dynamoBallotBoxes(openBallotTable(table), localConfig.tables.work);
  const closesAt = "2030-01-01T00:00:00.000Z";
  await boxes.open({ sessionId, round: 1, state: "open", closesAt, members: 12, cast: 0 });
  const ids: string[] = [];
  for (const voter of voters) {
    const id = randomBytes(32).toString("base64url");
    const envelope = `${id} ${randomBytes(6_000).toString("base64")} ${id}`;
    // Same length and entropy as a real signature.
    const stamp = randomBytes(71).toString("base64");
    const ballot = { sessionId, round: 1, id, envelope, stamp };
    await boxes.cast(ballot, voter, "2022-10-12T03:00:00.000Z");
    ids.push(id);
  }
  return ids;
};

/** Sorts strings by where they first appear in the raw bytes of the database files. */
const orderOnDisk = async (folder: string, needles: readonly string[]) => {
  const names = (await readdir(folder)).filter((name) => name.startsWith("tables.sqlite")).sort();
  const files = await Promise.all(names.map((name) => readFile(join(folder, name), "latin1")));
  const bytes = files.join("");
  const inBytes = (one: string) => bytes.indexOf(one);
  return [...needles].sort((one, two) => inBytes(one) - inBytes(two));
};

const erasesOrderTitle = "erases the casting order from the database files soon after the last ballot";

it(erasesOrderTitle, async () => {
  const { folder, file, running, start } = await aDatabase();
  const ids = await castAll();
  const envelopes = ids.map((id) => ` ${id}"`);
  // The end of an envelope sits on an overflow page, allocated wherever there was space at the
  // time.
  const before = await orderOnDisk(folder, envelopes);
  expect(before).not.toEqual([...envelopes].sort());
  await pollUntil("an empty journal", async () => ((await readFile(`${file}-wal`)).length === 0 ? true : undefined));
  const after = await orderOnDisk(folder, envelopes);
  expect(after).not.toEqual(before);
  expect(after).not.toEqual(envelopes);
  const database = new DatabaseSync(file, { readOnly: true });
  expect(() => database.prepare(`SELECT rowid FROM "${table}"`).all()).toThrow("no such column");
  database.close();
  await running.close();
  await (await start()).close();
  // A start rewrites the file in the order of the ballots' ids, which tell nothing.
  expect(await orderOnDisk(folder, envelopes)).toEqual(envelopes.toSorted());
});

it("erases the casting order at the next start if the host was killed first", async () => {
  const { folder, file, running, start } = await aDatabase();
  const ids = await castAll();
  const envelopes = ids.map((id) => ` ${id}"`);
  const note = await readFile(`${file}-ordered`);
  await running.close();
  const asKilled = await orderOnDisk(folder, envelopes);
  await writeFile(`${file}-ordered`, note);
  await (await start()).close();
  expect(await orderOnDisk(folder, envelopes)).not.toEqual(asKilled);
  expect(await readdir(folder)).not.toContain("tables.sqlite-ordered");
});

it("preserves every row, including those of other ballot boxes", async () => {
  const { file, running } = await aDatabase();
  const database = new DatabaseSync(file, { timeout: 5_000 });
  onTestFinished(() => {
    database.close();
  });
  const put = database.prepare(`INSERT INTO "${table}" (pk, sk, item_json, item_size) VALUES (?, ?, ?, 1)`);
  database.exec("BEGIN");
  for (let at = 0; at < 3_000; at += 1) put.run(`S:BOX#${anId("s", at % 200)}#2`, `S:BALLOT#${at}`, `{"at":${at}}`);
  database.exec("COMMIT");
  await castAll();
  const rows = () => database.prepare(`SELECT * FROM "${table}" ORDER BY pk, sk`).all();
  const before = rows();
  await running.close();
  expect(rows()).toEqual(before);
});

it("erases the casting order at the next start from an older table with row ids", async () => {
  const { folder, file, running, start } = await aDatabase();
  await running.close();
  const database = new DatabaseSync(file);
  // Recreates the table as the database engine defines it and leaves it after a kill.
  database.exec(`DROP TABLE "${table}";
    CREATE TABLE "${table}" (pk TEXT NOT NULL, sk TEXT NOT NULL DEFAULT '', item_json TEXT NOT NULL,
      item_size INTEGER NOT NULL, cached_at REAL, hash_prefix TEXT NOT NULL DEFAULT '',
      PRIMARY KEY (pk, sk))`);
  const keys = voters.map((voter) => `of-${voter}`);
  const put = database.prepare(`INSERT INTO "${table}" (pk, sk, item_json, item_size) VALUES (?, ?, ?, 1)`);
  for (const key of keys) put.run("S:p", `S:${key}`, `{"at":"${key} ${"x".repeat(5_000)} ${key}!"}`);
  database.close();
  const ends = keys.map((key) => ` ${key}!`);
  expect(await orderOnDisk(folder, ends)).toEqual(ends);
  const again = await start();
  await again.close();
  expect(await orderOnDisk(folder, ends)).not.toEqual(ends);
});
