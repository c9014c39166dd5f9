import { mkdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { codeRoot, workFolder } from "../../installation.ts";
import { codeOf } from "../reason-of.ts";

/**
 * Where the package holds the bundle of all functions, relative to `dist/`. One variant calls the
 * embedded database in process; the other uses the SDK's client.
 */
export const prebuiltBundlePath = (besideDatabase: boolean): string =>
  `bundles/embedded/${besideDatabase ? "in-process" : "sdk"}.js`;

/** The bundle that an installed package ships. */
export const prebuiltBundle = (besideDatabase: boolean) => ({
  folder: prepareCacheFolder(),
  text: (): Promise<string> =>
    readFile(join(codeRoot, prebuiltBundlePath(besideDatabase)), "latin1"),
  close: (): Promise<void> => Promise.resolve(),
});

/** The code cache is optional: without a writable `node_modules`, every start compiles again. */
const prepareCacheFolder = (): string => {
  const folder = join(workFolder, "node_modules/.suy-ton-cache");
  try {
    mkdirSync(folder);
  } catch (error) {
    const expected = ["EEXIST", "ENOENT", "EACCES", "EPERM", "EROFS"];
    if (!expected.includes(codeOf(error) ?? "")) throw error;
  }
  return folder;
};
