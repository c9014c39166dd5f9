import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync } from "node:fs";
import { dirname, join } from "node:path";
import type { FunctionSpec } from "#functions/manifest.ts";

const sourceFolders = ["functions", "schemas", "workflows"];
const extraInputFiles = [
  "infra/aws/lambda-bundles.ts",
  "infra/lambda/bundling.ts",
  "infra/local/emulators/dynamodb/in-process-client.ts",
  "infra/routing/routes.ts",
  "infra/routing/dispatch.ts",
  "infra/routing/router.ts",
  "package-lock.json",
  "package.json",
  "tsconfig.json",
];
const maxUnusedDays = 7;

/**
 * Returns the cache folder for bundles of exactly these sources, options and packages, creating it if needed. Removes
 * cache folders unused for a week.
 */
export function prepareBundleFolder(
  root: string,
  functions: Readonly<Record<string, FunctionSpec>>,
  options: readonly string[] = [],
): string {
  const entries = Object.values(functions).map(({ entry, routes }) => entry ?? routes);
  const digest = createHash("sha256").update(JSON.stringify([options, Object.keys(functions), entries]));
  const entryFolders = entries.flatMap((entry) =>
    (typeof entry === "string" ? [entry] : Object.values(entry)).map((file) => dirname(file)),
  );
  const folders = new Set([...sourceFolders, ...entryFolders]);
  const files = [...folders].flatMap((folder) => filesUnder(root, folder));
  for (const file of [...new Set(files), ...extraInputFiles]) {
    digest.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  }
  const cache = join(root, "node_modules/.cache/suy-ton");
  const folder = join(cache, digest.digest("hex").slice(0, 24));
  mkdirSync(folder, { recursive: true });
  const now = new Date();
  utimesSync(folder, now, now);
  removeStale(cache, now);
  return folder;
}

const filesUnder = (root: string, folder: string): readonly string[] =>
  readdirSync(join(root, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(root.length + 1))
    .sort();

function removeStale(cache: string, now: Date) {
  const oldest = now.getTime() - maxUnusedDays * 86_400_000;
  for (const name of readdirSync(cache)) {
    const path = join(cache, name);
    const changed = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Infinity;
    if (changed < oldest) rmSync(path, { recursive: true, force: true });
  }
}
