import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { manifest } from "#functions/manifest.ts";
import { listDemoUsers } from "#infra/scenarios/demo/people.ts";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";
import { createAccess } from "../access.ts";
import { logFatalError } from "../errors.ts";
import { assertFolderUsable, lockDataFolder } from "./data-folder/data-folder.ts";
import { assertSealUsable, openSealFolder, uploadSealFiles, readSealSettings } from "./data-folder/seal-folder.ts";
import { assertNotServerFolder, markServerFolder } from "./data-folder/server-folder.ts";
import { withSavedPorts, loadOrCreateSecret } from "./data-folder/state-files.ts";
import { assertDatabaseNotEmpty, assertDemoSetting, resolveDemoMode } from "./data-folder/used-folder.ts";
import { createAsyncInvoker, createEventDispatchers } from "./functions/async-invocations.ts";
import { prepareBundle } from "./functions/bundler.ts";
import { createTaskCaller, invokeOrThrow } from "./functions/call-task.ts";
import { createFunctionRunner, type FunctionRunner } from "./functions/function-runner.ts";
import { withFileProxy } from "./gateway/file-proxy.ts";
import { createGateway } from "./gateway/gateway.ts";
import { findWorstProblem } from "./gateway/health-problems.ts";
import { warnOfOtherHostName } from "./gateway/host-name-warning.ts";
import { createHostPathHandler, signInPath } from "./gateway/host-paths.ts";
import { openPublicServer } from "./gateway/public-server.ts";
import type { Host, HostExtension, HostOptions } from "./host-types.ts";
import { ensureMachines } from "./machines.ts";
import { writeFolderMarker } from "./migrations/folder-marker.ts";
import { addFileReceipts, migrateTable, prepareFolder, printMigration } from "./migrations/migrate-folder.ts";
import { readTableFormat } from "./migrations/table-marker.ts";
import { openClockWithDowntimeLog } from "./monitoring/downtime-log.ts";
import { createHostMonitor } from "./monitoring/host-monitor.ts";
import { openLogFile } from "./monitoring/log-file.ts";
import { startOperationWatch } from "./monitoring/operation-watch.ts";
import { readOwnAlliance } from "./own-alliance.ts";
import { startSchedules } from "./schedules.ts";
import { startServices } from "./services.ts";
import {
  endpointVariables,
  readExternalS3,
  readHelpLine,
  readOperatorSettings,
  readTrustedProxies,
  createEnvBuilder,
} from "./settings.ts";

export type { Host, HostOptions };

const root = join(import.meta.dirname, "../../..");
/** How long running functions may take to finish at shutdown. */
const shutdownGraceMs = 2_000;

/** Starts the embedded host on one data folder: the service emulators, functions, gateway and schedules. */
export async function startHost(options: HostOptions): Promise<Host> {
  const {
    dataDir,
    port,
    clockStart,
    serverMode,
    functions = manifest,
    env = process.env,
    wrapDatabase = (send) => send,
    onFatalError = logFatalError,
  } = options;
  // Use Lambda's time zone, so that code that omits a time zone misbehaves locally too.
  process.env["TZ"] = "UTC";

  await using cleanup = new AsyncDisposableStack();
  cleanup.use(serverMode);
  if (!serverMode) assertNotServerFolder(dataDir);
  assertFolderUsable(dataDir);
  if (!serverMode) assertDemoSetting(dataDir, env);
  const folder = lockDataFolder(dataDir);
  cleanup.defer(folder.release);
  if (serverMode) markServerFolder(folder.path);
  const access = createAccess(loadOrCreateSecret(folder.path), functions);
  const folderState = await prepareFolder(folder.path, access, env);
  const isClockTrusted = serverMode?.isClockTrusted ?? (() => true);
  const { clock, downtime } = openClockWithDowntimeLog(folder.path, clockStart, isClockTrusted);
  cleanup.defer(clock.stop);
  // Closed after everything that writes to them.
  const logs = cleanup.use(new DisposableStack());
  const monitor = createHostMonitor(clock.now);
  if (folder.wasAbandoned) monitor.onCrashFound();
  const listen = (on: number) => openPublicServer(on, monitor.onConnectionDropped);
  const server = await (port === 0 ? withSavedPorts(folder.path)("gateway", listen) : listen(port));
  cleanup.defer(server.close);
  if (!serverMode) folder.announce(server.url);
  const log = (name: string) => {
    const file = openLogFile(join(folder.path, "logs", name), (error) => {
      if (serverMode?.disk.noteWriteError(error) !== true) onFatalError(error);
    });
    logs.defer(file.close);
    return monitor.watchLog(file);
  };

  // The services resume pending work as soon as they start, so invocations wait for the runner.
  const runner = Promise.withResolvers<Pick<FunctionRunner, "invoke">>();
  const invoke = monitor.watchInvocations(async (...call) => (await runner.promise).invoke(...call));
  const asyncInvoker = createAsyncInvoker(join(folder.path, "later"), clock, invoke);
  // With overridden or external endpoints, the functions must use the network.
  const inProcessDatabase = !options.code && !options.overrideEndpoints && !env[endpointVariables.dynamodb];
  const bundle = options.code ?? prepareBundle(root, functions, inProcessDatabase);
  cleanup.defer(bundle.close);
  const seal = openSealFolder(env["SEAL_DIR"]);
  const demo = !serverMode && resolveDemoMode(folder.path, env);
  const lambdaUrl = env["AWS_ENDPOINT_URL_LAMBDA"];
  const callTask = createTaskCaller(invoke, (name) => name in functions, lambdaUrl);
  const services = await startServices({
    folder: folder.path,
    access,
    clock,
    env,
    signingKey: seal?.key,
    isServer: serverMode !== undefined,
    isDemo: demo,
    startMailRelay: serverMode?.mailRelay({ access, clock, enqueue: asyncInvoker.enqueue }),
    callTask: options.wrapTaskCaller?.(callTask) ?? callTask,
    onExecutionFailed: monitor.onExecutionFailed,
    ...createEventDispatchers(functions, invoke),
  });
  cleanup.defer(services.close);
  const { endpoints, mailbox } = services;
  await assertDatabaseNotEmpty(folder.path, endpoints, access);
  const tableFormat = await readTableFormat(endpoints.dynamodb, access);

  const machines = await ensureMachines(endpoints.states, access);
  const database = inProcessDatabase ? services.dynamodb : undefined;
  const externalS3 = readExternalS3(env, access);
  // A file store at another address, such as an external S3, is reached directly.
  const servesFiles = !externalS3 && !options.overrideEndpoints;
  const envOf = createEnvBuilder({
    functions,
    access,
    externalS3,
    machines,
    publicUrl: server.url,
    serverMode,
    servesFiles,
    endpoints: (await options.overrideEndpoints?.(endpoints)) ?? endpoints,
    seal: readSealSettings(env),
    helpLine: readHelpLine(env),
    operatorSettings: readOperatorSettings(env),
    ownAlliance: readOwnAlliance(env),
    trustedProxies: readTrustedProxies(env),
    demoPeople: demo ? signInPath : "",
  });
  const functionRunner = createFunctionRunner({
    functions,
    bundle,
    clock,
    envOf,
    database: database && ((caller) => wrapDatabase(database.clientFor(caller), caller.name)),
    log: log("functions.jsonl"),
  });
  cleanup.defer(() => Promise.race([functionRunner.settled(), sleep(shutdownGraceMs, undefined, { ref: false })]));
  // Workflows and requests wait until the data has the current format.
  const call = invokeOrThrow(functionRunner.invoke);
  if (tableFormat !== currentDataFormat && "MigrateData" in functions)
    printMigration(folder.path, await migrateTable(folder.path, folderState, call));
  // Before the seal files are replaced, so that the receipts name the roots that were in use.
  if ("ReviewKeys" in functions) await addFileReceipts(folderState, call);
  if (seal) await uploadSealFiles(seal, endpoints.s3, access, externalS3);
  writeFolderMarker(folder.path, { format: currentDataFormat, completed: [] });
  const watch =
    "WatchOperation" in functions
      ? await startOperationWatch({
          folder: folder.path,
          clock,
          downtime,
          invoke: functionRunner.invoke,
          hasOwnDatabase: services.dynamodb !== undefined,
          refusesForms: () => serverMode?.disk.state() === "full",
          isClockTrusted,
          onFatalError,
        })
      : undefined;
  if (watch) cleanup.defer(watch.stop);
  runner.resolve(watch ?? functionRunner);

  if (seal) {
    await assertSealUsable(seal, invokeOrThrow(invoke));
    // The pages learn of a renewed or expired certificate from this check.
    await watch?.invoke("WatchOperation", "{}");
  }

  let extension: HostExtension | undefined;
  const handleHostPath = createHostPathHandler({
    extraPages: () => extension?.pages ?? {},
    invoke,
    invokeAsync: asyncInvoker.enqueue,
    clock,
    publicUrl: server.url,
    endpoints,
    mailbox,
    workflows: services.states,
    isDemo: demo,
    figures: monitor.figures,
    isBehindProxy: readTrustedProxies(env) !== "",
    access,
    people: demo ? listDemoUsers() : [],
  });
  const gateway = createGateway({
    functions,
    invoke,
    clock,
    log: log("requests.jsonl"),
    printedUrl: serverMode ? undefined : server.url,
    handleHostPath: serverMode ? undefined : handleHostPath,
    aroundRoute: (request, body, invokeRoute) => extension?.aroundRoute(request, body, invokeRoute) ?? invokeRoute(),
    limits: options.gatewayLimits,
    findProblem: () =>
      findWorstProblem({
        "sending-held": watch?.isHeld(),
        "certificate-expired": watch?.isCertificateExpired(),
        ...serverMode?.listProblems(monitor.figures()),
      }),
  });
  const parts = { access, clock, endpoints, folder, gateway, invoke, monitor, watch };
  const origins = { storeUrl: endpoints.s3, publicUrl: server.url, acceptsVisitorOrigin: true };
  server.serve((await serverMode?.attach(parts, cleanup)) ?? warnOfOtherHostName(withFileProxy(origins, gateway)));
  cleanup.defer(server.close);
  cleanup.defer(startSchedules(functions, clock, invoke));
  cleanup.defer(asyncInvoker.stop);
  asyncInvoker.resume();

  const resources = cleanup.move();
  return {
    url: server.url,
    folder: folder.path,
    demo,
    endpoints,
    clock,
    access,
    mailbox,
    executions: () => services.states?.executions() ?? [],
    figures: monitor.figures,
    tableRequests: () => database?.requestCount() ?? 0,
    invoke: async (name, payload) => {
      const output = await invokeOrThrow(invoke)(name, payload);
      await services.dynamodb?.catchUpIndexes();
      return output;
    },
    settled: async () => {
      await services.states?.settled();
      await functionRunner.settled();
      await services.dynamodb?.catchUpIndexes();
    },
    extend: (added) => {
      extension = added;
    },
    close: () => resources.disposeAsync(),
  };
}
