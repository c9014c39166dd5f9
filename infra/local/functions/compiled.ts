import { createHash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Script } from "node:vm";

const names = [
  "process",
  "Date",
  "console",
  "Reflect",
  "globalThis",
  "global",
  "require",
  "module",
  "exports",
  "__filename",
  "__dirname",
] as const;

/** What a bundle finds around it in place of the platform's own. */
type Surroundings = Readonly<Record<(typeof names)[number], unknown>>;

/** A compiled bundle: runs it in some surroundings, each time anew. */
export type Program = (surroundings: Surroundings) => void;

/** Milliseconds after which functions have compiled most of what they need. */
const settled = 5_000;

/**
 * Compiles a bundle. What V8 made of it is kept in a folder for the next host, which then takes a quarter less time
 * for a season.
 */
export const compiled = (text: string, folder: string): Program => {
  const source = `(function (${names.join(", ")}) {${text}\n})`;
  // V8 itself compares no more than the length.
  const digest = createHash("sha256").update(source).digest("hex").slice(0, 16);
  const path = join(folder, `${digest}.code`);
  const cachedData = existsSync(path) ? readFileSync(path) : undefined;
  const script = new Script(source, {
    filename: "functions.js",
    ...(cachedData && { cachedData }),
  });
  if (!cachedData || script.cachedDataRejected) {
    setTimeout(() => {
      keep(path, script.createCachedData());
    }, settled).unref();
  }
  const run: unknown = script.runInThisContext();
  if (typeof run !== "function") throw new Error("the bundle is no program");
  return (surroundings) => {
    Reflect.apply(
      run,
      undefined,
      names.map((name) => surroundings[name]),
    );
  };
};

const keep = (path: string, code: Uint8Array) => {
  const draft = `${path}.${process.pid}`;
  try {
    writeFileSync(draft, code);
    renameSync(draft, path);
  } catch {
    // The folder may be gone, or the disk full: the next host compiles for itself.
  }
};
