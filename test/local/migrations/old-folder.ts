import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { unmarshall } from "@aws-sdk/util-dynamodb";
import { product } from "../../../infra/local/product.ts";
import { aFolder } from "../host/a-host.ts";
import { aProcess } from "../host/a-process.ts";

/**
 * Data folders that the releases wrote (24cf0d7: format 1, 4440dd9a: format 2), without their logs, and the
 * moment at which each was archived. People are invented, and the keys protect nothing else. An archive holds
 * `data/`; those with an open vote also hold `facts.json`, which is what their release answered over HTTP.
 */
const archivedAt = {
  "format-1-open-vote": "2022-10-10T02:33:00Z",
  "format-1-played": "2022-10-31T01:31:00Z",
  "format-2-open-vote": "2022-10-10T02:31:00Z",
};

export type FixtureName = keyof typeof archivedAt;

type ApiObject = Readonly<Record<string, unknown>>;

export type Facts = {
  readonly nominations: Readonly<Record<string, ApiObject>>;
  readonly sessions: Readonly<Record<string, ApiObject>>;
  readonly decisions: Readonly<Record<string, readonly [number, ApiObject]>>;
  readonly links: Readonly<Record<string, { to: string; status: number; title: string }>>;
};

/** Unpacks a fixture into a temporary folder. */
export const oldFolder = async (name: FixtureName) => {
  const folder = await aFolder();
  const archive = join(import.meta.dirname, `fixtures/${name}.tgz`);
  execFileSync("tar", ["-xzf", archive, "--no-same-owner", "-C", folder.path]);
  const data = join(folder.path, "data");
  // The stored clock is an offset from real time, so deadlines would pass as the fixture ages.
  writeFileSync(join(data, "clock.txt"), String(Date.parse(archivedAt[name]) - Date.now()));
  return {
    ...folder,
    data,
    facts: () => JSON.parse(readFileSync(join(folder.path, "facts.json"), "utf8")) as Facts,
  };
};

export type Row = ApiObject & { readonly PK: string; readonly SK: string };

/** The rows of a table, read from the database file. */
export const rowsIn = (data: string, table: keyof typeof product.tables = "work"): Row[] => {
  using database = new DatabaseSync(join(data, "dynamodb/tables.sqlite"), { timeout: 10_000 });
  return database
    .prepare(`SELECT item_json FROM "${product.tables[table]}"`)
    .all()
    .map(
      (row) =>
        unmarshall(JSON.parse(String(row["item_json"])) as Parameters<typeof unmarshall>[0]) as Row,
    )
    .toSorted((one, other) => `${one.PK} ${one.SK}`.localeCompare(`${other.PK} ${other.SK}`));
};

/** The digest of every file below a folder. */
export const snapshot = (folder: string): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => {
      const path = join(folder, name);
      const content = statSync(path).isFile() ? readFileSync(path) : "";
      return [name, createHash("sha256").update(content).digest("hex")];
    }),
  );

export const markerIn = (data: string): unknown => {
  const path = join(data, "format.json");
  return existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : undefined;
};

/** Runs a command of the product to its end. */
export const runCommand = async (
  data: string,
  name: "backup" | "main" | "restore" | "verify",
  ...args: string[]
) => {
  const program = [process.execPath, "--no-warnings", `infra/local/${name}.ts`, ...args];
  await using child = aProcess(program, { DATA_DIR: data });
  const status = await child.exited;
  return {
    status,
    stdout: child.said(),
    stderr: child.warned(),
  };
};
