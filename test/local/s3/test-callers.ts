import type { FunctionSpec } from "#functions/manifest.ts";
import { createAccess } from "#infra/local/access.ts";

const task = { entry: "functions/any.ts", on: "task", env: [] } as const;

/** Test functions with fixed grants, independent of the product's manifest. */
const functions: Readonly<Record<string, FunctionSpec>> = {
  Uploader: { ...task, grants: { files: ["write incoming"] } },
  Checker: { ...task, grants: { files: ["read incoming", "write dossiers"] } },
  Cleaner: { ...task, grants: { files: ["delete incoming"] } },
  Reporter: { ...task, grants: { files: ["read submissions"] } },
  Idler: { ...task, grants: {} },
};

/** Credentials and grants of the test functions that call the S3 emulator. */
export const testCallers = createAccess("a secret of the tests", functions);
