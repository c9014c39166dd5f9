import { assertSealUsable } from "./data-folder/seal-folder.ts";
import { invokeOrThrow } from "./functions/call-task.ts";
import type { Host, HostOptions } from "./host-types.ts";
import { type OperationWatch, startOperationWatch } from "./monitoring/operation-watch.ts";
import { startSchedules } from "./schedules.ts";
import { createLineWatch } from "./server/line-watch.ts";
import { buildSite } from "./startup/build-site.ts";
import { type HostBase, openBase } from "./startup/open-base.ts";
import { type Backend, startBackend } from "./startup/start-backend.ts";
import { upgradeData } from "./startup/upgrade-data.ts";

export type { Host, HostOptions };

/**
 * Starts the embedded host on one data folder: the service emulators, functions, gateway and schedules. Each step adds
 * what it opens to `cleanup`, which closes it all in reverse order, also if a later step fails.
 */
export async function startHost(options: HostOptions): Promise<Host> {
  // Use Lambda's time zone, so that code that omits a time zone misbehaves locally too.
  process.env["TZ"] = "UTC";
  await using cleanup = new AsyncDisposableStack();

  const base = await openBase(options, cleanup);
  const backend = await startBackend(base, cleanup);

  // Workflows and requests wait until the data has the current format.
  await upgradeData(base, backend);
  const watch = await startWatch(base, backend, cleanup);
  backend.admitInvocations(watch ?? backend.runner);
  await checkSeal(backend, watch);

  const site = await buildSite(base, backend, watch, cleanup);
  base.server.serve(site.listener);
  // Deferred a second time, so that requests stop before the services that they need.
  cleanup.defer(base.server.close);
  startBackgroundWork(base, backend, cleanup);

  const resources = cleanup.move();
  return { ...buildControls(base, backend), extend: site.extend, close: () => resources.disposeAsync() };
}

/** Undefined if the manifest has no function that watches the operation, as in some tests. */
async function startWatch(
  { settings, folder, clock, downtime, isClockTrusted }: HostBase,
  { runner, services }: Backend,
  cleanup: AsyncDisposableStack,
): Promise<OperationWatch | undefined> {
  const { functions, serverMode, onFatalError } = settings;
  if (!("WatchOperation" in functions)) return undefined;

  const watch = await startOperationWatch({
    folder: folder.path,
    clock,
    downtime,
    invoke: runner.invoke,
    hasOwnDatabase: services.dynamodb !== undefined,
    refusesForms: () => serverMode?.disk.state() === "full",
    line: serverMode && createLineWatch(serverMode.isMailServerAnswering, clock.now),
    isClockTrusted,
    onFatalError,
  });
  cleanup.defer(watch.stop);
  return watch;
}

async function checkSeal({ seal, invoke }: Backend, watch: OperationWatch | undefined): Promise<void> {
  if (!seal) return;

  await assertSealUsable(seal, invokeOrThrow(invoke));
  // The pages learn of a renewed or expired certificate from this check.
  await watch?.invoke("WatchOperation", "{}");
}

function startBackgroundWork(
  { settings, clock }: HostBase,
  { invoke, asyncInvoker }: Backend,
  cleanup: AsyncDisposableStack,
): void {
  cleanup.defer(startSchedules(settings.functions, clock, invoke));
  cleanup.defer(asyncInvoker.stop);
  asyncInvoker.resume();
}

function buildControls(
  { server, folder, clock, access, monitor }: HostBase,
  { services, isDemo, inProcessDatabase, invoke, runner }: Backend,
): Omit<Host, "close" | "extend"> {
  return {
    url: server.url,
    folder: folder.path,
    demo: isDemo,
    endpoints: services.endpoints,
    clock,
    access,
    mailbox: services.mailbox,
    executions: () => services.states?.executions() ?? [],
    figures: monitor.figures,
    tableRequests: () => inProcessDatabase?.requestCount() ?? 0,
    invoke: async (name, payload) => {
      const output = await invokeOrThrow(invoke)(name, payload);
      await services.dynamodb?.catchUpIndexes();
      return output;
    },
    settled: async () => {
      await services.states?.settled();
      await runner.settled();
      await services.dynamodb?.catchUpIndexes();
    },
  };
}
