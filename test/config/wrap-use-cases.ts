import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import { codeRoot } from "#infra/installation.ts";

const handlerFiles = Object.values<FunctionSpec>(manifest).flatMap(
  ({ entry, routes = {} }) => entry ?? Object.values(routes),
);

/** The names that handlers pass to `inject`. */
const useCases = new Set(
  handlerFiles.flatMap((file) => /\binject\(\s*(?:\w+|\[[^\]]*\]),\s*(\w+)/u.exec(readSource(file))?.[1] ?? []),
);

function readSource(file: string): string {
  return readFileSync(join(codeRoot, file), "utf8");
}

/**
 * Handler tests call a use case directly, without the wrapper that gives it a request cache on Lambda. This rewrites a
 * module so that each such call gets its own cache, and a stale read fails in a test too.
 */
export function wrapUseCases(code: string): string {
  const names = [...code.matchAll(/^export (?:async )?(?:function|const) (\w+)/gmu)]
    .map(([, name]) => name!)
    .filter((name) => useCases.has(name));
  if (names.length === 0) return code;

  // Padding keeps every position, and so the source map.
  const unexported = code.replaceAll(
    new RegExp(`^export(?= (?:async )?(?:function|const) (?:${names.join("|")})\\b)`, "gmu"),
    " ".repeat("export".length),
  );
  const wrappers = names.map(
    (name) => `
const ${name}InRequest = (...args) => {
  if (!requestCache.getRequestScope()) return requestCache.withRequestCache(() => ${name}InRequest(...args));
  if (args[1]?.method === "GET") ownWrites.markViewOnly();
  return ${name}(...args);
};
export { ${name}InRequest as ${name} };`,
  );
  const cacheImport = `import * as requestCache from "#functions/platform/request-cache.ts";`;
  const viewImport = `import * as ownWrites from "#functions/platform/own-writes.ts";`;
  return [unexported, cacheImport, viewImport, ...wrappers].join("\n");
}
