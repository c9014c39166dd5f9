/*
 * Node resolves every import again, and Vitest reports each one to its main process, although most lead to a module
 * that is already loaded. This hook answers all but the first import of a module from memory. The hook that is
 * registered last runs first, so this one is loaded by the setup file, after Vitest's own.
 */

import { registerHooks, type ResolveFnOutput, type ResolveHookSync } from "node:module";
import { findReplacementClient } from "./replace-database-client.ts";

const rootUrl = new URL("../../", import.meta.url).href;
const resolved = new Map<string, ResolveFnOutput>();

const resolve: ResolveHookSync = (specifier, context, nextResolve) => {
  const key = findModuleKey(specifier, context.parentURL);
  // `require` can find another file of a package than `import` does.
  if (key === undefined || !context.conditions.includes("import")) return nextResolve(specifier, context);

  return { ...resolved.getOrInsertComputed(key, () => nextResolve(specifier, context)), shortCircuit: true };
};

/** Returns what all imports of one module by the project's own files have in common. */
function findModuleKey(specifier: string, importer = ""): string | undefined {
  const isOwnFile = importer.startsWith(rootUrl) && !importer.includes("/node_modules/");
  if (!isOwnFile) return undefined;
  if (specifier.startsWith(".")) return new URL(specifier, importer).href;
  return findReplacementClient(specifier, importer) ?? specifier;
}

// Watch mode must hear of every import, to know which tests a change affects.
if (process.env["VITEST_MODE"] === "RUN") registerHooks({ resolve });
