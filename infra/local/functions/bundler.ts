import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { FunctionSpec } from "../../../functions/manifest.ts";
import { bundling } from "../../../schemas/bundling.ts";
import { isPackaged } from "../../installation.ts";
import { entryOf } from "../../routes.ts";
import { bundleFolder } from "./bundle-folder.ts";
import { prebuiltBundle } from "./prebuilt-bundle.ts";

type Functions = Readonly<Record<string, FunctionSpec>>;

/** All functions of a host in one file, made once for as long as their sources stay the same. */
export type Bundle = {
  /** Where V8's code cache for this bundle is stored. */
  readonly folder: string;
  /** What it says, when it is there. It exports a function for each name, which gives the handler. */
  readonly text: () => Promise<string>;
  /** Ends the bundling. */
  readonly close: () => Promise<void>;
};

const nearClient = "infra/local/emulators/dynamodb/near-client.ts";

/**
 * Begins to bundle what no earlier host on these sources has. On AWS each function is a bundle of its own; here
 * they share one, since what they have in common is then bundled, compiled and kept in memory once. Functions that
 * have the database beside them get its client in place of the SDK's. An installed package has no sources and
 * uses the bundle that it ships.
 */
export const bundleOf = (root: string, functions: Functions, besideDatabase = false): Bundle => {
  if (isPackaged) return prebuiltBundle(besideDatabase);
  const aliases = besideDatabase ? nearAliases : [];
  const folder = bundleFolder(root, functions, aliases);
  const path = join(folder, "functions.js");
  const bundler = existsSync(path) ? undefined : bundled(root, functions, aliases, path);
  // Whoever calls a function hears of it.
  bundler?.done.catch(() => undefined);
  return {
    folder,
    text: async () => {
      await bundler?.done;
      return inAscii(await readFile(path, "utf8"));
    },
    close: async () => {
      bundler?.stop();
      await bundler?.done.catch(() => undefined);
    },
  };
};

/**
 * esbuild escapes what is not ASCII everywhere but in regular expressions, where the same escapes
 * mean the same. One such letter makes the whole text take twice the memory, also after it was replaced:
 * only a text that is read anew takes a byte for each letter.
 */
const inAscii = (written: string): string => {
  const escaped = written.replace(/[^\p{ASCII}]/gu, (letter) =>
    Array.from({ length: letter.length }, (_, at) => letter.charCodeAt(at))
      .map((unit) => `\\u${unit.toString(16).padStart(4, "0")}`)
      .join(""),
  );
  return Buffer.from(escaped, "latin1").toString("latin1");
};

const nearAliases = ["client-dynamodb", "lib-dynamodb"].map(
  (name) => `--alias:@aws-sdk/${name}=./${nearClient}`,
);

/**
 * Bundles in a process that ends with its work. The file is there whole or not at all: it is written elsewhere
 * and moved.
 */
const bundled = (root: string, functions: Functions, aliases: readonly string[], path: string) => {
  const drafts = mkdtempSync(join(path, "../.building-"));
  const [entry, draft] = [join(drafts, "functions.js"), join(drafts, "made.js")];
  const handlers = Object.entries(functions).map(([name, spec]) => {
    const file = JSON.stringify(entryOf(root, drafts, name, spec));
    return `exports[${JSON.stringify(name)}] = () => require(${file}).handler;`;
  });
  writeFileSync(entry, handlers.join("\n"));
  const given = [entry, ...flags, ...aliases, `--outfile=${draft}`, "--log-level=error"];
  const program = createRequire(import.meta.url).resolve("esbuild/bin/esbuild");
  const child = spawn(program, given, { cwd: root, stdio: ["ignore", "ignore", "pipe"] });
  const run = async () => {
    try {
      const [said] = await Promise.all([text(child.stderr), once(child, "close")]);
      if (child.exitCode !== 0) throw new Error(said.trim() || "the bundler was stopped");
      renameSync(draft, path);
    } finally {
      rmSync(drafts, { recursive: true, force: true });
    }
  };
  return { done: run(), stop: () => child.kill() };
};

/** The options as the program takes them: `mainFields: ["a", "b"]` is `--main-fields=a,b`. */
const flags = Object.entries(bundling).flatMap(([option, value]) => {
  const name = `--${option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  if (value === true) return [name];
  if (typeof value === "string") return [`${name}=${value}`];
  if (option === "external") return bundling.external.map((module) => `${name}:${module}`);
  if (Array.isArray(value)) return [`${name}=${value.join(",")}`];
  return Object.entries(value).map(([key, set]) => `${name}:${key}=${String(set)}`);
});
