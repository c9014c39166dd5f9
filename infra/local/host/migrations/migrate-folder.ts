import { join } from "node:path";
import { commandLine } from "#infra/installation.ts";
import { productVersion } from "#infra/program/product-version.ts";
import { ReviewKeysOutput } from "#schemas/audit/signing-keys.ts";
import {
  currentDataFormat,
  type FormatMarker,
  type MigrateDataInput,
  MigrateDataOutput,
  pendingMigrations,
} from "#schemas/runtime/data-format.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { Access } from "../../access.ts";
import { createMissingKeys } from "../../emulators/kms/key-ring.ts";
import { describeError, StartFailure } from "../../errors.ts";
import { assertFolderComplete, wasFolderUsed } from "../data-folder/used-folder.ts";
import { endpointVariables } from "../settings.ts";
import { detectFormat } from "./detect-format.ts";
import { readFolderMarker, writeFolderMarker } from "./folder-marker.ts";

export type FolderState = Pick<FormatMarker, "completed" | "format">;

/**
 * Checks a locked data folder and runs the migrations that the services need before they start. It only adds files, so
 * the release that wrote the folder can still open it.
 */
export async function prepareFolder(
  folder: string,
  access: Access,
  env: Readonly<Record<string, string | undefined>>,
): Promise<FolderState> {
  const state: FolderState = readFolderMarker(folder) ?? {
    format: wasFolderUsed(folder) ? await detectFormat(folder, access, env) : currentDataFormat,
    completed: [],
  };
  const keyMigration = pendingMigrations(state).find(({ scope }) => scope === "keys");
  assertFolderComplete(folder, env, { hasSigningKeys: keyMigration === undefined });
  if (!keyMigration) return state;

  // Stored first: with only some of the new keys, an unmarked folder would look as if it had lost the others.
  writeFolderMarker(folder, state);
  if ((env[endpointVariables.kms] ?? "") === "") await createMissingKeys(join(folder, "kms"));
  const migrated: FolderState = {
    format: state.format,
    completed: [...state.completed, keyMigration.name],
  };
  writeFolderMarker(folder, migrated);
  return migrated;
}

/** Runs the table migrations with the same function as a deployment does. */
export async function migrateTable(
  folder: string,
  { format }: FolderState,
  invoke: (name: string, payload: unknown) => Promise<unknown>,
): Promise<MigrateDataOutput> {
  const input: MigrateDataInput = {
    version: productVersion,
    firstUpgrade: format === 1,
    trustImportedAwards: format < 4,
  };
  const output = await invoke("MigrateData", input).catch((error: unknown) => {
    throw new StartFailure(`the migration of ${folder} stopped (${describeError(error)}): start again to resume it`, {
      cause: error,
    });
  });
  return MigrateDataOutput.parse(output);
}

/** Format 7 added receipts. They are written at once, because the next start may have another key. */
export async function addFileReceipts(
  { format }: FolderState,
  invoke: (name: string, payload: unknown) => Promise<unknown>,
): Promise<void> {
  if (format >= 7) return;
  const { unknownKeys } = ReviewKeysOutput.parse(await invoke("ReviewKeys", { accept: "current" }));
  if (unknownKeys.length > 0)
    console.error(
      `suy-ton: some decisions were signed with an unknown key and do not verify. To list them, run: ${commandLine("keys")}`,
    );
}

export function printMigration(folder: string, { from, to, warnings }: Awaited<ReturnType<typeof migrateTable>>): void {
  if (from < to) console.error(`suy-ton: migrated ${folder} from data format ${from} to ${to}`);
  if (!warnings) return;
  const heading = `suy-ton: the migration gave ${withCount(warnings.count, "warning")}; see logs/functions.jsonl`;
  console.error([heading, ...warnings.first].join("\n  "));
}
