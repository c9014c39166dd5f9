import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { ExternalS3 } from "#schemas/runtime/external-s3.ts";
import { openSealFolder, readSealSettings, type SealFolder } from "../data-folder/seal-folder.ts";
import { assertDatabaseNotEmpty, resolveDemoMode } from "../data-folder/used-folder.ts";
import { type AsyncInvoker, createAsyncInvoker, createEventDispatchers } from "../functions/async-invocations.ts";
import { prepareBundle } from "../functions/bundler.ts";
import { createTaskCaller } from "../functions/call-task.ts";
import { createFunctionRunner, type FunctionRunner } from "../functions/function-runner.ts";
import type { Invoke } from "../functions/invocation.ts";
import { signInPath } from "../gateway/host-paths.ts";
import { ensureMachines, type MachineArns } from "../machines.ts";
import { readTableFormat } from "../migrations/table-marker.ts";
import { readOwnAlliance } from "../own-alliance.ts";
import { type Services, startServices } from "../services.ts";
import {
  createEnvBuilder,
  type Endpoints,
  endpointVariables,
  readExternalS3,
  readHelpLine,
  readOperatorSettings,
  readTrustedProxies,
} from "../settings.ts";
import type { HostBase, HostSettings } from "./open-base.ts";

/** What stands in for AWS: the emulated services, and the functions that run on them. */
export type Backend = {
  readonly services: Services;
  readonly externalS3: ExternalS3 | undefined;
  /** Undefined if the functions reach the tables over the network. */
  readonly inProcessDatabase: Services["dynamodb"];
  /** The format that the table had at the start. */
  readonly tableFormat: number | undefined;
  readonly seal: SealFolder | undefined;
  readonly isDemo: boolean;
  /** Runs a function at once. Only the start itself may call it before `admitInvocations`. */
  readonly runner: FunctionRunner;
  /** Waits for `admitInvocations`, because the services resume pending work as soon as they start. */
  readonly invoke: Invoke;
  readonly asyncInvoker: AsyncInvoker;
  readonly admitInvocations: (through: Pick<FunctionRunner, "invoke">) => void;
};

const root = join(import.meta.dirname, "../../../..");

/** How long running functions may take to finish at shutdown. */
const shutdownGraceMs = 2_000;

export async function startBackend(base: HostBase, cleanup: AsyncDisposableStack): Promise<Backend> {
  const { settings, folder, access, clock, monitor } = base;
  const { functions, env, serverMode, wrapDatabase = (send) => send } = settings;

  const admission = Promise.withResolvers<Pick<FunctionRunner, "invoke">>();
  const invoke = monitor.watchInvocations(async (...call) => (await admission.promise).invoke(...call));
  const asyncInvoker = createAsyncInvoker(join(folder.path, "later"), clock, invoke);

  const isDatabaseInProcess = canRunDatabaseInProcess(settings);
  const bundle = settings.code ?? prepareBundle(root, functions, isDatabaseInProcess);
  cleanup.defer(bundle.close);

  const seal = openSealFolder(env["SEAL_DIR"]);
  const isDemo = !serverMode && resolveDemoMode(folder.path, env);
  const services = await startEmulators(base, { seal, isDemo, invoke, asyncInvoker });
  cleanup.defer(services.close);

  const { endpoints } = services;
  await assertDatabaseNotEmpty(folder.path, endpoints, access);
  const tableFormat = await readTableFormat(endpoints.dynamodb, access);
  const machines = await ensureMachines(endpoints.states, access);

  const externalS3 = readExternalS3(env, access);
  const inProcessDatabase = isDatabaseInProcess ? services.dynamodb : undefined;
  const runner = createFunctionRunner({
    functions,
    bundle,
    clock,
    envOf: await prepareFunctionEnv(base, { endpoints, externalS3, machines, isDemo }),
    database: inProcessDatabase && ((caller) => wrapDatabase(inProcessDatabase.clientFor(caller), caller.name)),
    log: base.openLog("functions.jsonl"),
  });
  cleanup.defer(() => Promise.race([runner.settled(), sleep(shutdownGraceMs, undefined, { ref: false })]));

  return {
    services,
    externalS3,
    inProcessDatabase,
    tableFormat,
    seal,
    isDemo,
    runner,
    invoke,
    asyncInvoker,
    admitInvocations: admission.resolve,
  };
}

/** With other code, or with overridden or external endpoints, the functions must use the network. */
function canRunDatabaseInProcess({ code, overrideEndpoints, env }: HostSettings): boolean {
  return !code && !overrideEndpoints && !env[endpointVariables.dynamodb];
}

function startEmulators(
  { settings, folder, access, clock, monitor }: HostBase,
  { seal, isDemo, invoke, asyncInvoker }: Pick<Backend, "asyncInvoker" | "invoke" | "isDemo" | "seal">,
): Promise<Services> {
  const { functions, env, serverMode } = settings;
  const callTask = createTaskCaller(invoke, (name) => name in functions, env["AWS_ENDPOINT_URL_LAMBDA"]);

  return startServices({
    folder: folder.path,
    access,
    clock,
    env,
    signingKey: seal?.key,
    isServer: serverMode !== undefined,
    isDemo,
    startMailRelay: serverMode?.mailRelay({ access, clock, enqueue: asyncInvoker.enqueue }),
    callTask: settings.wrapTaskCaller?.(callTask) ?? callTask,
    onExecutionFailed: monitor.onExecutionFailed,
    ...createEventDispatchers(functions, invoke),
  });
}

type Deployment = Pick<Backend, "externalS3" | "isDemo"> & {
  readonly endpoints: Endpoints;
  readonly machines: MachineArns;
};

async function prepareFunctionEnv(
  { settings, access, server }: HostBase,
  { endpoints, externalS3, machines, isDemo }: Deployment,
): Promise<ReturnType<typeof createEnvBuilder>> {
  const { functions, env, serverMode, overrideEndpoints } = settings;

  return createEnvBuilder({
    functions,
    access,
    externalS3,
    machines,
    publicUrl: server.url,
    serverMode,
    // A file store at another address, such as an external S3, is reached directly.
    servesFiles: !externalS3 && !overrideEndpoints,
    endpoints: (await overrideEndpoints?.(endpoints)) ?? endpoints,
    seal: readSealSettings(env),
    helpLine: readHelpLine(env),
    operatorSettings: readOperatorSettings(env),
    ownAlliance: readOwnAlliance(env),
    trustedProxies: readTrustedProxies(env),
    demoPeople: isDemo ? signInPath : "",
  });
}
