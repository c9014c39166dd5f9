import { join, sep } from "node:path";
import type { Plugin } from "vitest/config";
import { codeRoot } from "#infra/installation.ts";
import { findReplacementClient } from "./replace-database-client.ts";
import { wrapUseCases } from "./wrap-use-cases.ts";

const functionsFolder = join(codeRoot, "functions/").replaceAll(sep, "/");

/** Does in Vite's module runner what `module-hooks.ts` does in Node. Without that runner, coverage cannot parse JSX. */
export const coveragePlugins: Plugin[] = [
  {
    name: "in-process-database",
    enforce: "pre",
    resolveId(specifier, importer) {
      const replacement = findReplacementClient(specifier, importer);
      return replacement === undefined ? undefined : this.resolve(replacement, importer);
    },
  },
  {
    name: "request-cache",
    transform: (code, id) => (id.startsWith(functionsFolder) ? { code: wrapUseCases(code), map: null } : undefined),
  },
];
