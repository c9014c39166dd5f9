import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Access } from "../../access.ts";
import { createAwsCaller } from "../../aws-call.ts";
import { requiredKeyFiles, ellipticKeyFiles } from "../../emulators/kms/key-ring.ts";
import { StartFailure } from "../../errors.ts";
import { localConfig } from "../local-config.ts";
import { endpointVariables, type Endpoints, type ServiceName } from "../settings.ts";
import { writeFileAtomically } from "./state-files.ts";

/**
 * The files that a used data folder must have. A missing one would be recreated silently, leaving the rest useless or
 * unverifiable.
 */
const requiredFiles: readonly {
  readonly description: string;
  readonly files: readonly string[];
  /** Not required if this service has an external endpoint. */
  readonly service?: ServiceName;
}[] = [
  { service: "dynamodb", description: "its database", files: ["dynamodb/tables.sqlite"] },
  {
    service: "s3",
    description: "the documents of its dossiers",
    files: ["s3/index.sqlite", "s3/objects"],
  },
  {
    service: "kms",
    description: "the keys to its ballots and proofs",
    files: requiredKeyFiles.map((file) => `kms/${file}`),
  },
  { service: "states", description: "its running workflows", files: ["states/states.sqlite"] },
  { description: "its clock", files: ["clock.txt"] },
];

/**
 * Returns the path of the marker that records a loaded registry file's hash. Any such marker means that the folder has
 * been used.
 */
export const registryMarkerPath = (folder: string, registry: string): string => join(folder, `loaded-${registry}.txt`);

/** Whether a host has ever loaded a registry file into this data folder. */
export const wasFolderUsed = (folder: string): boolean =>
  readdirSync(folder).some((name) => /^loaded-.*\.txt$/.test(name));

/**
 * Returns whether a data folder runs the demo, and records the choice on first use. A folder created without the demo
 * never gets it: anyone can sign in as its invented users, so a later start that forgets `DEMO=0` must not add them.
 */
export function resolveDemoMode(folder: string, { DEMO }: Readonly<Record<string, string | undefined>>): boolean {
  const demoMarker = demoMarkerPath(folder);
  if (!wasFolderUsed(folder)) {
    if (DEMO === "0") rmSync(demoMarker, { force: true });
    else writeFileAtomically(demoMarker, "This folder was begun as a demonstration.\n");
  }
  return DEMO !== "0" && isDemoFolder(folder);
}

/** Only a new folder is checked, because its first start decides for good. Changes nothing. */
export function assertDemoSetting(folder: string, { DEMO = "" }: Readonly<Record<string, string | undefined>>): void {
  if (["", "0", "1"].includes(DEMO) || (existsSync(folder) && wasFolderUsed(folder))) return;
  throw new StartFailure(`DEMO is "${DEMO}": it must be 0 for an empty system, or 1 for the demonstration`);
}

const demoMarkerPath = (folder: string) => join(folder, "demonstration.txt");

export const isDemoFolder = (folder: string): boolean =>
  [demoMarkerPath(folder), registryMarkerPath(folder, "demo")].some((path) => existsSync(path));

/** Throws `StartFailure` if a used data folder has lost files, before anything is recreated in their place. */
export function assertFolderComplete(
  folder: string,
  env: Readonly<Record<string, string | undefined>>,
  { hasSigningKeys }: { readonly hasSigningKeys: boolean },
): void {
  if (!wasFolderUsed(folder)) return;
  const notCreatedYet = hasSigningKeys ? [] : ellipticKeyFiles.map((file) => `kms/${file}`);
  const lost = requiredFiles
    .filter(({ service }) => service === undefined || (env[endpointVariables[service]] ?? "") === "")
    .flatMap(({ description, files }) => {
      const missing = files.filter((file) => !notCreatedYet.includes(file) && !existsSync(join(folder, file)));
      return missing.length === 0 ? [] : [`${description} (${missing.join(", ")})`];
    });
  if (lost.length > 0) throw dataLossError(folder, `has lost ${lost.join(" and ")}`);
}

/** Throws `StartFailure` if a used data folder has an empty database. */
export async function assertDatabaseNotEmpty(
  folder: string,
  { dynamodb: url }: Endpoints,
  access: Access,
): Promise<void> {
  if (!wasFolderUsed(folder)) return;
  const call = createAwsCaller({ url, name: "dynamodb", target: "DynamoDB_20120810" }, access);
  const { Items } = await call("Scan", { TableName: localConfig.tables.work, Limit: 1 });
  if (Array.isArray(Items) && Items.length === 0) throw dataLossError(folder, "has an empty database");
}

const dataLossError = (folder: string, loss: string) =>
  new StartFailure(
    `${folder} has been used, but ${loss}: put back a copy of the whole folder, or set DATA_DIR to a new one to begin afresh`,
  );
