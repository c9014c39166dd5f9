/*
 * Test workers preload this file, except for coverage. It lets Node's own `import` load the tests, which takes less CPU
 * time than Vite's module runner.
 */

import { readFileSync } from "node:fs";
import { type LoadHookSync, registerHooks, type ResolveHookSync } from "node:module";
import { fileURLToPath } from "node:url";
import { transformSync, TsconfigCache } from "rolldown/utils";
import { findReplacementClient } from "./replace-database-client.ts";
import { wrapUseCases } from "./wrap-use-cases.ts";

const rootUrl = new URL("../../", import.meta.url).href;
const tsconfigCache = new TsconfigCache();

const resolve: ResolveHookSync = (specifier, context, nextResolve) =>
  nextResolve(findReplacementClient(specifier, context.parentURL) ?? specifier, context);

const load: LoadHookSync = (url, context, nextLoad) => {
  // Vitest adds a query to the URL of a test file.
  const isTypeScript = /\.tsx?(?:\?|$)/u.test(url);
  if (!isTypeScript || !url.startsWith(rootUrl)) return nextLoad(url, context);

  const path = fileURLToPath(url);
  const { code, map, errors } = transformSync(path, readFileSync(path, "utf8"), { sourcemap: true }, tsconfigCache);
  if (errors.length > 0) throw new AggregateError(errors, `${path} does not compile:\n${errors.join("\n")}`);

  const body = url.startsWith(`${rootUrl}functions/`) ? wrapUseCases(code) : code;
  const encodedMap = Buffer.from(JSON.stringify({ ...map, sources: [url] })).toString("base64");
  const source = `${body}\n//# sourceMappingURL=data:application/json;base64,${encodedMap}`;
  return { format: "module", source, shortCircuit: true };
};

registerHooks({ resolve, load });
