import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { manifest, type FunctionSpec } from "../../functions/manifest.ts";
import { currentFormat } from "../../schemas/data-format.ts";
import { accessFor, type Access } from "./access.ts";
import { callTask, invokeOrThrow } from "./call-task.ts";
import { keptClock, type VirtualClock } from "./clock.ts";
import { assertFolderUsable, takeDataFolder } from "./data-folder.ts";
import { people } from "./demo/people.ts";
import type { Mailbox } from "./emulators/mail/mailbox.ts";
import { bundleOf } from "./functions/bundler.ts";
import { functionRunner, type FunctionRunner } from "./functions/function-runner.ts";
import type { Invoke } from "./functions/invocation.ts";
import { openDoor } from "./gateway/door.ts";
import { gateway } from "./gateway/gateway.ts";
import { ownPaths, signInPath } from "./gateway/own-paths.ts";
import { keptPorts, keptSecret } from "./kept-file.ts";
import { callsForLater, hearEvents } from "./later.ts";
import { logFile } from "./log-file.ts";
import { ensureMachines } from "./machines.ts";
import { writeFolderMarker } from "./migrations/folder-marker.ts";
import { migrateTable, prepareFolder } from "./migrations/migrate-folder.ts";
import { readTableFormat } from "./migrations/table-marker.ts";
import { startSchedules } from "./schedules.ts";
import { mustBeUsable, openSealFolder, placeSeal, sealSettings } from "./seal-folder.ts";
import { startServices } from "./services.ts";
import { type Endpoints, endpointVariables, helpLineSet, settingsOf } from "./settings.ts";
import type { Running } from "./states/states-service.ts";
import { mustHoldRecords, showsDemonstration } from "./used-folder.ts";

type Functions = Readonly<Record<string, FunctionSpec>>;

/** How a host is to be started. */
export type HostOptions = {
  readonly dataDir: string;
  /** 0 takes the port of the last time, or any that is free. */
  readonly port: number;
  /** Milliseconds since 1970 at which the clock of a new data folder starts; now, if left out. */
  readonly clockStart?: number;
  /** The functions to run in place of the product's. */
  readonly functions?: Functions;
  /** Addresses of services from outside, by variable; the process's environment if left out. */
  readonly outside?: Readonly<Record<string, string | undefined>>;
  /** What the functions are given instead of the services' own addresses. */
  readonly detour?: (endpoints: Endpoints) => Promise<Endpoints>;
  /** Idle functions kept in memory. */
  readonly keep?: number;
  /** Told what the host cannot go on from, such as a full disk. */
  readonly fell?: (error: unknown) => void;
};

/** A running host. */
export type Host = {
  readonly url: string;
  /** The data folder, as a real path. */
  readonly folder: string;
  /** Whether the invented people and seasons belong to it. */
  readonly demo: boolean;
  readonly endpoints: Endpoints;
  readonly clock: VirtualClock;
  readonly access: Access;
  /** Calls a function; throws an error of the name that the function threw. */
  readonly invoke: (name: string, payload: unknown) => Promise<unknown>;
  /** The mails that were sent; absent with a mail service from outside. */
  readonly mailbox: Mailbox | undefined;
  readonly executions: () => readonly Running[];
  /** How often the functions have asked the database; 0 where it does not live here. */
  readonly tableRequests: () => number;
  /** Settles when nothing more happens without a person or the clock. */
  readonly settled: () => Promise<void>;
  /** Names of the functions in memory. */
  readonly loaded: () => readonly string[];
  readonly close: () => Promise<void>;
};

const root = join(import.meta.dirname, "../..");
const keptInMemory = 12;
/** Milliseconds that running functions are given when the host stops. */
const patience = 2_000;

/** Starts everything that the product runs on, in this process and over one data folder. */
export const startHost = async (options: HostOptions): Promise<Host> => {
  const {
    dataDir,
    port,
    clockStart,
    functions = manifest,
    outside = process.env,
    keep = keptInMemory,
    fell = report,
  } = options;
  // Lambda's time zone, so that a date that forgets to name its own is wrong here too.
  process.env["TZ"] = "UTC";

  await using started = new AsyncDisposableStack();
  assertFolderUsable(dataDir);
  const folder = takeDataFolder(dataDir);
  started.defer(folder.release);
  const access = accessFor(keptSecret(folder.path), functions);
  const folderState = await prepareFolder(folder.path, access, outside);
  const clock = keptClock(folder.path, clockStart);
  started.defer(clock.stop);
  const door =
    port === 0 ? await keptPorts(folder.path)("gateway", openDoor) : await openDoor(port);
  started.defer(door.close);
  folder.announce(door.url);
  const log = (name: string) => {
    const file = logFile(join(folder.path, "logs", name), fell);
    started.defer(file.flush);
    return file;
  };

  // Services go on with what was running as soon as they start: such calls wait for the runner.
  const runner = Promise.withResolvers<FunctionRunner>();
  const invoke: Invoke = async (name, payload) => (await runner.promise).invoke(name, payload);
  const later = callsForLater(join(folder.path, "later"), clock, invoke);
  // Whoever is given other addresses asks there.
  const isBesideDatabase = !options.detour && !outside[endpointVariables.dynamodb];
  const bundle = bundleOf(root, functions, isBesideDatabase);
  started.defer(bundle.close);
  const seal = openSealFolder(outside["SEAL_DIR"]);
  const demo = showsDemonstration(folder.path, outside);
  const services = await startServices({
    folder: folder.path,
    access,
    clock,
    outside,
    signingKey: seal?.key,
    callTask: callTask(invoke, (name) => name in functions, outside["AWS_ENDPOINT_URL_LAMBDA"]),
    ...hearEvents(functions, invoke),
  });
  started.defer(services.close);
  const { endpoints, mailbox } = services;
  await mustHoldRecords(folder.path, endpoints, access);
  const tableFormat = await readTableFormat(endpoints.dynamodb, access);

  const machines = await ensureMachines(endpoints.states, access);
  const database = isBesideDatabase ? services.dynamodb : undefined;
  const envOf = settingsOf({
    functions,
    access,
    machines,
    publicUrl: door.url,
    endpoints: (await options.detour?.(endpoints)) ?? endpoints,
    seal: sealSettings(outside),
    helpLine: helpLineSet(outside),
    demoPeople: demo ? signInPath : "",
  });
  const running = functionRunner({
    functions,
    bundle,
    clock,
    envOf,
    keep,
    database: database?.as,
    log: log("functions.jsonl"),
  });
  started.defer(() =>
    Promise.race([running.settled(), pause(patience, undefined, { ref: false })]),
  );
  // Workflows and requests wait until the data has the current format.
  if (tableFormat !== currentFormat && "MigrateData" in functions) {
    const { from, to } = await migrateTable(
      folder.path,
      folderState,
      invokeOrThrow(running.invoke),
    );
    if (from < to)
      console.error(`suy-ton: migrated ${folder.path} from data format ${from} to ${to}`);
  }
  writeFolderMarker(folder.path, { format: currentFormat, completed: [] });
  runner.resolve(running);

  if (seal) {
    await placeSeal(seal, endpoints.s3, access);
    await mustBeUsable(seal, invokeOrThrow(invoke));
  }

  const executions = () => services.states?.executions() ?? [];
  const own = ownPaths({
    invoke,
    later: later.call,
    clock,
    publicUrl: door.url,
    endpoints,
    mailbox,
    executions,
    access,
    people: demo ? people() : [],
  });
  door.serve(gateway({ functions, invoke, clock, log: log("requests.jsonl"), own }));
  started.defer(door.close);
  started.defer(startSchedules(functions, clock, invoke));
  started.defer(later.stop);
  later.resume();

  const everything = started.move();
  return {
    url: door.url,
    folder: folder.path,
    demo,
    endpoints,
    clock,
    access,
    mailbox,
    executions,
    tableRequests: () => database?.asked() ?? 0,
    invoke: invokeOrThrow(invoke),
    settled: async () => {
      await services.states?.settled();
      await running.settled();
    },
    loaded: running.loaded,
    close: () => everything.disposeAsync(),
  };
};

const report = (error: unknown) => {
  console.error("the embedded host is in trouble", error);
};
