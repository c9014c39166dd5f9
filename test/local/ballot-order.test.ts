import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect, it, onTestFinished } from "vitest";
import { dynamoBallotBoxes } from "../../functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import { accessFor } from "../../infra/local/access.ts";
import { until } from "../../infra/local/demo/visitor.ts";
import { placeOfDatabase } from "../../infra/local/emulators/dynamodb/near-client.ts";
import { startDynamodb } from "../../infra/local/emulators/dynamodb/start-dynamodb.ts";
import { product } from "../../infra/local/product.ts";
import { tables } from "../../infra/local/tables.ts";
import { anId } from "../support/a-session.ts";

const table = product.tables.ballots;
const sessionId = anId("s", 1);
const voters = Array.from({ length: 12 }, (_, at) => `voter-${(at * 7) % 12}`);

const aDatabase = async () => {
  const parent = await mkdtemp(join(tmpdir(), "order-"));
  onTestFinished(() => rm(parent, { recursive: true }));
  const folder = join(parent, "dynamodb");
  const access = accessFor("a secret");
  const start = () => startDynamodb({ folder, access, tables });
  const running = await start();
  const caller = { name: "the test", grants: "everything" } as const;
  Reflect.set(globalThis, placeOfDatabase, running.as(caller));
  return { folder, file: join(folder, "tables.sqlite"), running, start };
};

/** Ballots whose envelopes differ, cast one after the other; their ids in that order. */
const castAll = async () => {
  const boxes = dynamoBallotBoxes(table, product.tables.work);
  const closesAt = "2030-01-01T00:00:00.000Z";
  await boxes.open({ sessionId, round: 1, state: "open", closesAt, members: 12, cast: 0 });
  const ids: string[] = [];
  for (const voter of voters) {
    const id = randomBytes(32).toString("base64url");
    const envelope = `${id} ${randomBytes(6_000).toString("base64")} ${id}`;
    // As long and as random as a real one.
    const stamp = randomBytes(71).toString("base64");
    const ballot = { sessionId, round: 1, id, envelope, stamp };
    await boxes.cast(ballot, voter, "2022-10-12T03:00:00.000Z");
    ids.push(id);
  }
  return ids;
};

/** In which order things come up in the very bytes of all files of the database. */
const orderIn = async (folder: string, things: readonly string[]) => {
  const names = (await readdir(folder)).filter((name) => name.startsWith("tables.sqlite")).sort();
  const files = await Promise.all(names.map((name) => readFile(join(folder, name), "latin1")));
  const bytes = files.join("");
  const inBytes = (one: string) => bytes.indexOf(one);
  return [...things].sort((one, two) => inBytes(one) - inBytes(two));
};

const leaves =
  "leaves no order of casting in any byte of the database's files, soon after the last ballot";

it(leaves, async () => {
  const { folder, file, running, start } = await aDatabase();
  const ids = await castAll();
  const envelopes = ids.map((id) => ` ${id}"`);
  // The envelope's end lies on a page of its own, wherever there was room when it came.
  const before = await orderIn(folder, envelopes);
  expect(before).not.toEqual([...envelopes].sort());
  await until("an empty journal", async () =>
    (await readFile(`${file}-wal`)).length === 0 ? true : undefined,
  );
  const after = await orderIn(folder, envelopes);
  expect(after).not.toEqual(before);
  expect(after).not.toEqual(envelopes);
  const database = new DatabaseSync(file, { readOnly: true });
  expect(() => database.prepare(`SELECT rowid FROM "${table}"`).all()).toThrow("no such column");
  database.close();
  await running.close();
  await (await start()).close();
  // Nothing was written since, so nothing is laid out again.
  expect(await orderIn(folder, envelopes)).toEqual(after);
});

it("forgets it at the next start, where a host was killed before it could", async () => {
  const { folder, file, running, start } = await aDatabase();
  const ids = await castAll();
  const envelopes = ids.map((id) => ` ${id}"`);
  const note = await readFile(`${file}-ordered`);
  await running.close();
  const asKilled = await orderIn(folder, envelopes);
  await writeFile(`${file}-ordered`, note);
  await (await start()).close();
  expect(await orderIn(folder, envelopes)).not.toEqual(asKilled);
  expect(await readdir(folder)).not.toContain("tables.sqlite-ordered");
});

it("keeps every row as it is, also those of the boxes beside", async () => {
  const { file, running } = await aDatabase();
  const database = new DatabaseSync(file, { timeout: 5_000 });
  onTestFinished(() => {
    database.close();
  });
  const put = database.prepare(
    `INSERT INTO "${table}" (pk, sk, item_json, item_size) VALUES (?, ?, ?, 1)`,
  );
  database.exec("BEGIN");
  for (let at = 0; at < 3_000; at += 1)
    put.run(`S:BOX#${anId("s", at % 200)}#2`, `S:BALLOT#${at}`, `{"at":${at}}`);
  database.exec("COMMIT");
  await castAll();
  const rows = () => database.prepare(`SELECT * FROM "${table}" ORDER BY pk, sk`).all();
  const before = rows();
  await running.close();
  expect(rows()).toEqual(before);
});

it("forgets it at the next start, where an older host kept numbers", async () => {
  const { folder, file, running, start } = await aDatabase();
  await running.close();
  const database = new DatabaseSync(file);
  // As the database itself makes a table, and as it leaves its files behind when it is killed.
  database.exec(`DROP TABLE "${table}";
    CREATE TABLE "${table}" (pk TEXT NOT NULL, sk TEXT NOT NULL DEFAULT '', item_json TEXT NOT NULL,
      item_size INTEGER NOT NULL, cached_at REAL, hash_prefix TEXT NOT NULL DEFAULT '',
      PRIMARY KEY (pk, sk))`);
  const keys = voters.map((voter) => `of-${voter}`);
  const put = database.prepare(
    `INSERT INTO "${table}" (pk, sk, item_json, item_size) VALUES (?, ?, ?, 1)`,
  );
  for (const key of keys)
    put.run("S:p", `S:${key}`, `{"at":"${key} ${"x".repeat(5_000)} ${key}!"}`);
  database.close();
  const ends = keys.map((key) => ` ${key}!`);
  expect(await orderIn(folder, ends)).toEqual(ends);
  const again = await start();
  await again.close();
  expect(await orderIn(folder, ends)).not.toEqual(ends);
});
