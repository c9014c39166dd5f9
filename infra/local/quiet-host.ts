import { cpSync, existsSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { manifest } from "../../functions/manifest.ts";
import { pendingMigrations } from "../../schemas/data-format.ts";
import { accessFor } from "./access.ts";
import { invokeOrThrow } from "./call-task.ts";
import { keptClock } from "./clock.ts";
import { assertFolderUsable, takeDataFolder } from "./data-folder.ts";
import { startDynamodb } from "./emulators/dynamodb/start-dynamodb.ts";
import type { Emulator } from "./emulators/emulator.ts";
import { startKms } from "./emulators/kms/start-kms.ts";
import { startS3 } from "./emulators/s3/start-s3.ts";
import { bundleOf } from "./functions/bundler.ts";
import { functionRunner } from "./functions/function-runner.ts";
import { keptSecret } from "./kept-file.ts";
import { logFile } from "./log-file.ts";
import { migrateTable, prepareFolder } from "./migrations/migrate-folder.ts";
import { readTableFormat } from "./migrations/table-marker.ts";
import { product } from "./product.ts";
import { StartFailure } from "./reason-of.ts";
import { openSealFolder, sealSettings } from "./seal-folder.ts";
import { endpointVariables, type ServiceName, settingsOf } from "./settings.ts";
import { tables } from "./tables.ts";

/** A host that can do one thing only: it has no gateway, and nothing that waits goes on in it. */
type QuietHost = {
  readonly verifyRecord: (payload: unknown) => Promise<unknown>;
  readonly close: () => Promise<void>;
};

const root = join(import.meta.dirname, "../..");
const functions = {
  MigrateData: manifest.MigrateData,
  VerifyRecord: manifest.VerifyRecord,
};
const nowhere = "http://127.0.0.1:9";
const buckets = {
  dossiers: { name: product.buckets.dossiers, announce: [] },
  decisions: { name: product.buckets.decisions, objectLock: true, announce: [] },
};

/**
 * Opens a data folder to read in it: database, files and keys without the machines, the mail and
 * the schedules, since a proof must not send a mail or let a stage run out.
 */
export const startQuietHost = async (
  dataDir: string,
  outside: Readonly<Record<string, string | undefined>>,
): Promise<QuietHost> => {
  assertFolderUsable(dataDir);
  if (!existsSync(join(dataDir, "secret.txt"))) {
    throw new StartFailure(`${dataDir} holds no data of this system: set DATA_DIR`);
  }
  await using started = new AsyncDisposableStack();
  const folder = takeDataFolder(dataDir);
  started.defer(folder.release);
  const seal = openSealFolder(outside["SEAL_DIR"]);
  const access = accessFor(keptSecret(folder.path), functions);
  const folderState = await prepareFolder(folder.path, access, outside);
  // Verification needs the current format but must not upgrade anything, so it migrates a copy of the database.
  const needsMigration = pendingMigrations(folderState).length > 0;
  if (needsMigration && (outside[endpointVariables.dynamodb] ?? "") !== "") {
    throw new StartFailure(
      `the external table still has data format ${folderState.format}: start the host once to migrate it, then verify`,
    );
  }
  const databaseCopy = needsMigration ? copyDatabase(folder.path, started) : undefined;
  const clock = keptClock(folder.path);
  started.defer(clock.stop);

  const starting = async (name: ServiceName, start: (own: string) => Promise<Emulator>) => {
    const url = outside[endpointVariables[name]] ?? "";
    if (url !== "") return url;
    const own = join(folder.path, name);
    mkdirSync(own, { recursive: true });
    const service = await start(own);
    started.defer(service.close);
    return service.url;
  };
  const endpoints = {
    dynamodb: await starting("dynamodb", (own) =>
      startDynamodb({ folder: databaseCopy ?? own, access, tables }),
    ),
    s3: await starting("s3", (own) => startS3({ folder: own, clock, access, buckets })),
    kms: await starting("kms", (own) => startKms({ folder: own, access, signingKey: seal?.key })),
    states: nowhere,
    ses: nowhere,
  };
  await readTableFormat(endpoints.dynamodb, access);

  const bundle = bundleOf(root, functions);
  started.defer(bundle.close);
  const machines = { nomination: nowhere, session: nowhere, decision: nowhere };
  const envOf = settingsOf({
    functions,
    access,
    endpoints,
    machines,
    publicUrl: nowhere,
    seal: sealSettings(outside),
    helpLine: product.helpLine,
    demoPeople: "",
  });
  const log = logFile(join(folder.path, "logs", "verify.jsonl"), () => undefined);
  started.defer(log.flush);
  const runner = functionRunner({ functions, bundle, clock, envOf, log, keep: 1 });
  if (needsMigration) await migrateTable(folder.path, folderState, invokeOrThrow(runner.invoke));
  const everything = started.move();
  return {
    verifyRecord: (payload) => invokeOrThrow(runner.invoke)("VerifyRecord", payload),
    close: () => everything.disposeAsync(),
  };
};

/** Copies the database into a scratch folder, which is removed with `cleanup` or by the next verification. */
const copyDatabase = (folder: string, cleanup: AsyncDisposableStack): string => {
  const copy = join(folder, "verify-scratch");
  const remove = () => {
    rmSync(copy, { recursive: true, force: true });
  };
  remove();
  cleanup.defer(remove);
  cpSync(join(folder, "dynamodb"), copy, { recursive: true });
  return copy;
};

/** Asks a host that runs already, by Lambda's Invoke path. */
export const askHost = async (url: string, payload: unknown): Promise<unknown> => {
  const response = await fetch(`${url}/2015-03-31/functions/VerifyRecord/invocations`, {
    method: "POST",
    body: JSON.stringify(payload),
  });
  const text = await response.text();
  if (response.ok && !response.headers.has("x-amz-function-error")) return parsed(text);
  throw new StartFailure(`the host at ${url} could not verify: ${text}`);
};

const parsed = (text: string): unknown => JSON.parse(text);
