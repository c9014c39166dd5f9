import { currentDataFormat } from "#schemas/runtime/data-format.ts";
import { uploadSealFiles } from "../data-folder/seal-folder.ts";
import { invokeOrThrow } from "../functions/call-task.ts";
import { writeFolderMarker } from "../migrations/folder-marker.ts";
import { addFileReceipts, migrateTable, printMigration } from "../migrations/migrate-folder.ts";
import type { HostBase } from "./open-base.ts";
import type { Backend } from "./start-backend.ts";

/** Brings the data to the current format, and installs the operator's seal. Idempotent. */
export async function upgradeData(
  { settings: { functions }, folder, folderState, access }: HostBase,
  { runner, tableFormat, seal, services, externalS3 }: Backend,
): Promise<void> {
  const call = invokeOrThrow(runner.invoke);
  if (tableFormat !== currentDataFormat && "MigrateData" in functions)
    printMigration(folder.path, await migrateTable(folder.path, folderState, call));

  // Before the seal files are replaced, so that the receipts name the roots that were in use.
  if ("ReviewKeys" in functions) await addFileReceipts(folderState, call);
  if (seal) await uploadSealFiles(seal, services.endpoints.s3, access, externalS3);

  writeFolderMarker(folder.path, { format: currentDataFormat, completed: [] });
}
