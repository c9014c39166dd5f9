import type { KeyObject } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { uploadLifecycle } from "#infra/buckets/upload-lifecycle.ts";
import type { Access } from "../access.ts";
import { type DynamodbEmulator, startDynamodb } from "../emulators/dynamodb/start-dynamodb.ts";
import type { Emulator } from "../emulators/emulator.ts";
import { startKms } from "../emulators/kms/start-kms.ts";
import type { Mailbox } from "../emulators/mail/mailbox.ts";
import { startMail } from "../emulators/mail/start-mail.ts";
import type { OnCreated } from "../emulators/s3/event-notifier.ts";
import { startS3 } from "../emulators/s3/start-s3.ts";
import type { Buckets } from "../emulators/s3/storage/buckets.ts";
import type { Execution } from "../emulators/states/execution.ts";
import type { InvokeTask } from "../emulators/states/invoke.ts";
import { startStates, type StatesEmulator } from "../emulators/states/start-states.ts";
import { describeError, StartFailure } from "../errors.ts";
import type { VirtualClock } from "./clock.ts";
import { withSavedPorts } from "./data-folder/state-files.ts";
import { deleteExpiredItems, scheduleExpiry } from "./expiry.ts";
import { localConfig } from "./local-config.ts";
import {
  endpointVariables,
  type Endpoints,
  readExternalS3,
  readIndexLag,
  readScanLag,
  type ServiceName,
} from "./settings.ts";
import { ensureTables, tableDefinitions } from "./tables.ts";

type ServiceOptions = {
  readonly folder: string;
  readonly access: Access;
  readonly clock: VirtualClock;
  /** Environment variables. A service with an external endpoint is not started. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The organisation's own signing key. If omitted, one is generated and stored. */
  readonly signingKey?: KeyObject | undefined;
  /** A server must survive a power cut. A trial saves the time of syncing its workflows. */
  readonly isServer?: boolean;
  /** Its people are invented, so anyone may read its executions. */
  readonly isDemo?: boolean;
  /** Replaces the SES emulator and its mailbox. */
  readonly startMailRelay?: ((port: number) => Promise<Emulator>) | undefined;
  readonly callTask: InvokeTask;
  readonly onExecutionFailed?: (execution: Execution) => void;
  readonly fileReceived: (file: object) => Promise<void>;
  readonly mailBounced: (bounce: object) => Promise<void>;
};

/** The service endpoints, and the emulators that the host inspects directly. */
export type Services = {
  readonly endpoints: Endpoints;
  /** Undefined when an external DynamoDB is used. */
  readonly dynamodb: DynamodbEmulator | undefined;
  readonly states: StatesEmulator | undefined;
  readonly mailbox: Mailbox | undefined;
  readonly close: () => Promise<void>;
};

const buckets: Buckets = {
  dossiers: {
    name: localConfig.buckets.dossiers,
    notifyPrefixes: ["incoming/"],
    lifecycle: uploadLifecycle,
  },
  decisions: { name: localConfig.buckets.decisions, objectLock: true, notifyPrefixes: [] },
};

/** Starts an emulator for every AWS service without an external endpoint, on its previous port if possible. */
export async function startServices(options: ServiceOptions): Promise<Services> {
  const { folder, access, clock, env, callTask, signingKey, fileReceived, mailBounced } = options;
  const indexLag = readIndexLag(env, clock.now);
  const delayEvent = readScanLag(env, clock);
  const onSavedPort = withSavedPorts(folder);
  await using cleanup = new AsyncDisposableStack();

  const externalUrl = (name: ServiceName) => env[endpointVariables[name]] ?? "";
  const startUnlessExternal = async <Service extends Emulator>(
    name: ServiceName,
    start: (port: number, folder: string) => Promise<Service>,
  ) => {
    if (externalUrl(name) !== "") return undefined;
    const serviceFolder = join(folder, name);
    mkdirSync(serviceFolder, { recursive: true });
    const service = await onSavedPort(name, (port) => start(port, serviceFolder)).catch((error: unknown) => {
      throw new StartFailure(`the service with data in ${serviceFolder} failed to start: ${describeError(error)}`);
    });
    cleanup.defer(service.close);
    return service;
  };
  const urlOf = (name: ServiceName, service: Emulator | undefined) => service?.url ?? externalUrl(name);

  const onCreated: OnCreated = (bucket, key, versionId, size) => fileReceived({ bucket, key, versionId, size });

  const [dynamodb, s3, ses, kms] = await allStarted([
    startUnlessExternal("dynamodb", (port, serviceFolder) =>
      startDynamodb({ folder: serviceFolder, access, tables: tableDefinitions, port, indexLag }),
    ),
    startUnlessExternal("s3", (port, serviceFolder) =>
      startS3({
        folder: serviceFolder,
        clock,
        access,
        buckets,
        port,
        onCreated,
        delayEvent,
      }),
    ),
    startUnlessExternal<Emulator | (Emulator & Mailbox)>(
      "ses",
      (port, serviceFolder) =>
        options.startMailRelay?.(port) ??
        startMail({ folder: serviceFolder, clock, access, onBounced: mailBounced, port }),
    ),
    startUnlessExternal("kms", (port, serviceFolder) => startKms({ folder: serviceFolder, access, port, signingKey })),
  ]);
  // The emulator creates its own tables.
  if (!dynamodb) await ensureTables(urlOf("dynamodb", dynamodb), access);
  const externalS3 = readExternalS3(env, access);
  if (externalS3) {
    // Imported lazily, because it loads the SDK.
    const { attachExternalS3 } = await import("./external-s3.ts");
    cleanup.use(await attachExternalS3(externalS3, buckets, onCreated));
  }
  // Started last, because it resumes executions that need the other services.
  const states = await startUnlessExternal("states", (port, serviceFolder) =>
    startStates({
      file: join(serviceFolder, "states.sqlite"),
      syncsCommits: options.isServer === true,
      unknownCallers: chooseUnknownCallerAccess(options),
      ...(options.onExecutionFailed && { onFailed: options.onExecutionFailed }),
      clock,
      access,
      invoke: callTask,
      port,
    }),
  );

  cleanup.use(
    scheduleExpiry(clock, async (signal) => {
      s3?.applyLifecycle();
      await deleteExpiredItems({ url: urlOf("dynamodb", dynamodb), access }, clock.now(), signal);
    }),
  );

  const running = cleanup.move();
  return {
    endpoints: {
      dynamodb: urlOf("dynamodb", dynamodb),
      s3: urlOf("s3", s3),
      states: urlOf("states", states),
      ses: urlOf("ses", ses),
      kms: urlOf("kms", kms),
    },
    dynamodb,
    states,
    mailbox: ses && "list" in ses ? ses : undefined,
    close: () => running.disposeAsync(),
  };
}

function chooseUnknownCallerAccess({
  isServer,
  isDemo,
}: ServiceOptions): "own-machines" | "read-executions" | "refused" {
  if (isServer) return "refused";
  return isDemo ? "read-executions" : "own-machines";
}

/** Like `Promise.all`, but waits for all to settle first, so that everything that started can be stopped. */
async function allStarted<const Started extends readonly Promise<unknown>[]>(
  starting: Started,
): Promise<{ -readonly [Index in keyof Started]: Awaited<Started[Index]> }> {
  await Promise.allSettled(starting);
  return Promise.all(starting);
}
