import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { boxKeys } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { entryKeys } from "#functions/adapters/dynamodb/registry/entry-keys.ts";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import { findKind, inventory } from "./read-inventory.ts";

type Builder = (...parts: string[]) => object | string;

const root = join(import.meta.dirname, "../../..");

it("lists the kind of every shared key builder", () => {
  const built = [keys, entryKeys, boxKeys("s-1", 1)]
    .flatMap((builders) => Object.values(builders) as (string | object)[])
    .map((one) => (typeof one === "function" ? (one as Builder)("a", "b", "c", "d") : one))
    .flatMap((key) => (typeof key === "string" ? [] : Object.values(key).join("/")));
  expect(built.length).toBeGreaterThan(60);
  expect(built.filter((key) => !findKind(key))).toEqual([]);
});

it("lists every partition that a store spells itself", () => {
  const spelled = globSync(["functions/adapters/**/*.ts", "schemas/**/*.ts"], { cwd: root })
    .flatMap((file) => [...readFileSync(join(root, file), "utf8").matchAll(/\bPK(?::| =) ["`]([A-Z][A-Z-]*)/gu)])
    .map(([, partition]) => partition);
  const listed = new Set(inventory.map(({ kind }) => kind.split(/[#/]/u)[0]));
  expect(spelled).toContain("CLAIM");
  expect(spelled.filter((partition) => !listed.has(partition))).toEqual([]);
});

it("lists every bucket prefix that a function may use", () => {
  const prefixes = Object.values<FunctionSpec>(manifest)
    .flatMap(({ grants }) => grants.files ?? [])
    .map((grant) => (grant === "read submissions" ? "dossiers/t-a" : `${grant.split(" ")[1]}/a`));
  expect(prefixes.filter((key) => !findKind(key))).toEqual([]);
});

it("says of each kind what it holds, whether it is exported and what becomes of it", () => {
  for (const { kind, personalData, exported, fate } of inventory) {
    expect([personalData, exported], kind).not.toContain("");
    expect(fate, kind).toMatch(/^(erased|expires|kept)/u);
  }
});
