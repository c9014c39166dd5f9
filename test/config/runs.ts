import { globSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { codeRoot } from "#infra/installation.ts";

/** `npm test` is the quick run. `.ci/run` adds the files tagged `premerge`, and `.ci/long` has those tagged `long`. */
export type Run = "quick" | "premerge" | "long";

/** The runs that each of Vitest's modes selects. Any other mode selects every file. */
const runsByMode: Readonly<Record<string, readonly Run[]>> = {
  quick: ["quick"],
  premerge: ["premerge"],
  long: ["long"],
  full: ["premerge", "long"],
};

/** Paths are relative to the project, with the forward slashes that glob patterns need on Windows too. */
export function listTestFiles(): string[] {
  return globSync("test/**/*.test.{ts,tsx}", { cwd: codeRoot }).map((path) => path.replaceAll(sep, "/"));
}

export function findRun(file: string): Run {
  const tag = /^\/\/ @module-tag (premerge|long)\b/u.exec(readFileSync(join(codeRoot, file), "utf8"))?.[1];
  return (tag as Run | undefined) ?? "quick";
}

/** Vitest's own `--tags-filter` would still import every file, and report its tests as skipped. */
export function listFilesLeftOut(mode: string): string[] {
  const runs = runsByMode[mode];
  return runs ? listTestFiles().filter((file) => !runs.includes(findRun(file))) : [];
}
