import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { manifest } from "#functions/manifest.ts";
import { prepareLambdaBundles } from "#infra/aws/lambda-bundles.ts";

/** Bundles each function as it is deployed. Disposing of the result deletes the files. */
export const bundleFunctions = async () => {
  const folder = mkdtempSync(join(tmpdir(), "bundles-"));
  cpSync(await prepareLambdaBundles(), folder, { recursive: true });
  return {
    folder,
    files: Object.keys(manifest).map((name) => ({ name, path: join(folder, name, "index.js") })),
    [Symbol.dispose]: () => {
      rmSync(folder, { recursive: true, force: true });
    },
  };
};
