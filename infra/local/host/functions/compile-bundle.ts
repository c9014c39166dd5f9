import { createHash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Script } from "node:vm";

const globalNames = [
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

/** The globals that the host substitutes for Node's own when it runs a bundle. */
type BundleGlobals = Readonly<Record<(typeof globalNames)[number], unknown>>;

/** A compiled bundle. Each call evaluates it again with the given globals. */
export type CompiledBundle = (globals: BundleGlobals) => void;

/** By this time, the functions have compiled most of the code they need. */
const codeCacheDelayMs = 5_000;

/**
 * Compiles a bundle and stores V8's code cache in `folder`, which makes a season about a quarter faster on the next
 * start.
 */
export function compileBundle(text: string, folder: string): CompiledBundle {
  const source = `(function (${globalNames.join(", ")}) {${text}\n})`;
  const run: unknown = compileWithCache(source, folder).runInThisContext();
  if (typeof run !== "function") throw new Error("The bundle did not evaluate to a function");

  return (globals) => {
    const args = globalNames.map((name) => globals[name]);
    Reflect.apply(run, undefined, args);
  };
}

function compileWithCache(source: string, folder: string): Script {
  // V8 validates the cache only by the length of the source.
  const digest = createHash("sha256").update(source).digest("hex").slice(0, 16);
  const path = join(folder, `${digest}.code`);
  const cachedData = existsSync(path) ? readFileSync(path) : undefined;

  const script = new Script(source, {
    filename: "functions.js",
    ...(cachedData && { cachedData }),
  });
  if (!cachedData || script.cachedDataRejected) {
    setTimeout(() => {
      saveCodeCache(path, script.createCachedData());
    }, codeCacheDelayMs).unref();
  }
  return script;
}

function saveCodeCache(path: string, code: Uint8Array) {
  const tempPath = `${path}.${process.pid}`;
  try {
    writeFileSync(tempPath, code);
    renameSync(tempPath, path);
  } catch {
    // The folder may be gone or the disk full. The next host then compiles without a cache.
  }
}
