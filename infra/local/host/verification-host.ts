import { cpSync, existsSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { manifest } from "#functions/manifest.ts";
import { readInvocationError } from "#infra/lambda/invocation-error.ts";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";
import { createAccess } from "../access.ts";
import { startDynamodb } from "../emulators/dynamodb/start-dynamodb.ts";
import type { Emulator } from "../emulators/emulator.ts";
import { startKms } from "../emulators/kms/start-kms.ts";
import { startS3 } from "../emulators/s3/start-s3.ts";
import { StartFailure } from "../errors.ts";
import { createPersistentClock } from "./clock.ts";
import { assertFolderUsable, FolderInUse, lockDataFolder } from "./data-folder/data-folder.ts";
import { openSealFolder, readSealSettings } from "./data-folder/seal-folder.ts";
import { isServerFolder } from "./data-folder/server-folder.ts";
import { loadOrCreateSecret } from "./data-folder/state-files.ts";
import { prepareBundle } from "./functions/bundler.ts";
import { invokeOrThrow } from "./functions/call-task.ts";
import { createFunctionRunner } from "./functions/function-runner.ts";
import { localConfig } from "./local-config.ts";
import { migrateTable, prepareFolder } from "./migrations/migrate-folder.ts";
import { readTableFormat } from "./migrations/table-marker.ts";
import { openLogFile } from "./monitoring/log-file.ts";
import { invokeOnServer } from "./server/operator-port.ts";
import {
  endpointVariables,
  type ServiceName,
  createEnvBuilder,
  readExternalS3,
  readOperatorSettings,
} from "./settings.ts";
import { tableDefinitions } from "./tables.ts";

type AuditFunction = "ExportRecords" | "ReviewKeys" | "VerifyRecord";

/** A minimal host for audits. It has no gateway and resumes no pending work. */
type VerificationHost<Name = AuditFunction> = {
  readonly invoke: (name: Name, payload: unknown) => Promise<unknown>;
  readonly close: () => Promise<void>;
};

const root = join(import.meta.dirname, "../../..");
const auditFunctions = {
  ExportRecords: manifest.ExportRecords,
  MigrateData: manifest.MigrateData,
  ReviewKeys: manifest.ReviewKeys,
  VerifyRecord: manifest.VerifyRecord,
};
const unusedEndpoint = "http://127.0.0.1:9";
const buckets = {
  dossiers: { name: localConfig.buckets.dossiers, notifyPrefixes: [] },
  decisions: { name: localConfig.buckets.decisions, objectLock: true, notifyPrefixes: [] },
};

/**
 * Opens a data folder for verification, with only DynamoDB, S3 and KMS. Workflows, email and schedules stay off,
 * because verifying must not send an email or expire a stage.
 */
export async function startVerificationHost(
  dataDir: string,
  env: Readonly<Record<string, string | undefined>>,
  moreFunctions: Partial<Pick<typeof manifest, "IssueDecision">> = {},
): Promise<VerificationHost<AuditFunction | "IssueDecision">> {
  const functions = { ...auditFunctions, ...moreFunctions };
  assertFolderUsable(dataDir);
  if (!existsSync(join(dataDir, "secret.txt"))) {
    throw new StartFailure(`${dataDir} holds no data of this system: set DATA_DIR`);
  }
  await using cleanup = new AsyncDisposableStack();
  const folder = lockDataFolder(dataDir);
  cleanup.defer(folder.release);
  const seal = openSealFolder(env["SEAL_DIR"]);
  const access = createAccess(loadOrCreateSecret(folder.path), functions);
  const folderState = await prepareFolder(folder.path, access, env);
  // Verification needs the current format but must not upgrade anything, so it migrates a copy of the database.
  const needsMigration = folderState.format < currentDataFormat;
  if (needsMigration && (env[endpointVariables.dynamodb] ?? "") !== "") {
    throw new StartFailure(
      `the external table still has data format ${folderState.format}: start the host once to migrate it, then verify`,
    );
  }
  const databaseCopy = needsMigration ? copyDatabase(folder.path, cleanup) : undefined;
  const clock = createPersistentClock(folder.path);
  cleanup.defer(clock.stop);

  const startUnlessExternal = async (name: ServiceName, start: (serviceFolder: string) => Promise<Emulator>) => {
    const url = env[endpointVariables[name]] ?? "";
    if (url !== "") return url;
    const serviceFolder = join(folder.path, name);
    mkdirSync(serviceFolder, { recursive: true });
    const service = await start(serviceFolder);
    cleanup.defer(service.close);
    return service.url;
  };
  const endpoints = {
    dynamodb: await startUnlessExternal("dynamodb", (serviceFolder) =>
      startDynamodb({ folder: databaseCopy ?? serviceFolder, access, tables: tableDefinitions }),
    ),
    s3: await startUnlessExternal("s3", (serviceFolder) => startS3({ folder: serviceFolder, clock, access, buckets })),
    kms: await startUnlessExternal("kms", (serviceFolder) =>
      startKms({ folder: serviceFolder, access, signingKey: seal?.key }),
    ),
    states: unusedEndpoint,
    ses: unusedEndpoint,
  };
  await readTableFormat(endpoints.dynamodb, access);

  const bundle = prepareBundle(root, functions);
  cleanup.defer(bundle.close);
  const machines = {
    nomination: unusedEndpoint,
    session: unusedEndpoint,
    decision: unusedEndpoint,
  };
  const envOf = createEnvBuilder({
    functions,
    access,
    endpoints,
    externalS3: readExternalS3(env, access),
    machines,
    publicUrl: URL.parse(env["PUBLIC_URL"] ?? "")?.origin ?? "http://localhost:3000",
    seal: readSealSettings(env),
    helpLine: localConfig.helpLine,
    operatorSettings: readOperatorSettings({}),
    demoPeople: "",
  });
  const log = openLogFile(join(folder.path, "logs", "verify.jsonl"), () => undefined);
  cleanup.defer(log.flush);
  const runner = createFunctionRunner({
    functions,
    bundle,
    clock,
    envOf,
    log,
  });
  if (needsMigration) await migrateTable(folder.path, folderState, invokeOrThrow(runner.invoke));
  const resources = cleanup.move();
  return {
    invoke: invokeOrThrow(runner.invoke),
    close: () => resources.disposeAsync(),
  };
}

/** Copies the database into a scratch folder, which is removed with `cleanup` or by the next verification. */
function copyDatabase(folder: string, cleanup: AsyncDisposableStack): string {
  const copy = join(folder, "verify-scratch");
  const remove = () => {
    rmSync(copy, { recursive: true, force: true });
  };
  remove();
  cleanup.defer(remove);
  cpSync(join(folder, "dynamodb"), copy, { recursive: true });
  return copy;
}

/** Starts a temporary host on a folder, or reaches the running one that has locked it. */
export async function connectToFolder(folder: string): Promise<VerificationHost & { readonly isRunning: boolean }> {
  try {
    return { ...(await startVerificationHost(folder, process.env)), isRunning: false };
  } catch (error) {
    if (!(error instanceof FolderInUse) || error.url === undefined) throw error;
    const { url } = error;
    const invoke: VerificationHost["invoke"] = (name, payload) =>
      isServerFolder(folder) ? invokeOnServer({ folder, url }, name, payload) : verifyOnRunningHost(url, payload, name);
    return { invoke, close: () => Promise.resolve(), isRunning: true };
  }
}

export async function invokeOnFolder(folder: string, name: AuditFunction, payload: unknown): Promise<unknown> {
  await using cleanup = new AsyncDisposableStack();
  const host = await connectToFolder(folder);
  cleanup.defer(host.close);
  return await host.invoke(name, payload);
}

/** Runs an audit function on a running host through Lambda's Invoke API. */
export async function verifyOnRunningHost(
  url: string,
  payload: unknown,
  name: AuditFunction = "VerifyRecord",
): Promise<unknown> {
  const response = await fetch(`${url}/2015-03-31/functions/${name}/invocations`, {
    method: "POST",
    body: JSON.stringify(payload),
  });
  const text = await response.text();
  if (response.ok && !response.headers.has("x-amz-function-error")) return parseJson(text);
  throw new StartFailure(`the host at ${url} could not run ${name}: ${readInvocationError(text)}`);
}

const parseJson = (text: string): unknown => JSON.parse(text);
