import { mkdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { codeRoot, workFolder } from "#infra/installation.ts";
import { errorCodeOf } from "../../errors.ts";

/**
 * Where the package holds the bundle of all functions, relative to `dist/`. One variant calls the embedded database in
 * process; the other uses the SDK's client.
 */
export const prebuiltBundlePath = (inProcessDatabase: boolean): string =>
  `bundles/embedded/${inProcessDatabase ? "in-process" : "sdk"}.js`;

/** Returns the function bundle that an installed package ships. */
export const prebuiltBundle = (inProcessDatabase: boolean) => ({
  folder: prepareCacheFolder(),
  text: (): Promise<string> => readFile(join(codeRoot, prebuiltBundlePath(inProcessDatabase)), "latin1"),
  close: (): Promise<void> => Promise.resolve(),
});

/** The code cache is optional: without a writable `node_modules`, every start compiles again. */
function prepareCacheFolder(): string {
  const folder = join(workFolder, "node_modules/.suy-ton-cache");
  try {
    mkdirSync(folder);
  } catch (error) {
    const expected = ["EEXIST", "ENOENT", "EACCES", "EPERM", "EROFS"];
    if (!expected.includes(errorCodeOf(error) ?? "")) throw error;
  }
  return folder;
}
