import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";

/** Comments are dropped, so that a mention in one does not count as code that reads a name. */
const codeOf = (file: string): string =>
  readFileSync(file, "utf8").replaceAll(/^\s*(?:\/\/.*$|\/\*[^]*?\*\/)/gmu, "");

/** The code of a source file and of all project files that it imports at run time, by path. */
export const importClosure = (
  entry: string,
  found = new Map<string, string>(),
): ReadonlyMap<string, string> => {
  if (found.has(entry)) return found;
  const code = codeOf(entry).replaceAll(/^import type [^;]*;/gmu, "");
  found.set(entry, code);
  for (const [, relative = ""] of code.matchAll(/"(\.\.?\/[^"]+\.tsx?)"/gu)) {
    const file = resolve(dirname(entry), relative);
    if (existsSync(file)) importClosure(file, found);
  }
  return found;
};
