import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { startHost, type Host } from "#infra/local/host/host.ts";
import { demoStartMs } from "../demo/start-demo.ts";
import { createFaultProxies, type FaultProxies } from "./fault-proxies.ts";

/** The timeout of a function invoked during a service fault, so that hung calls end quickly. */
export const faultTimeoutSeconds = 3;

/** A short queue, so that overload takes dozens of requests instead of hundreds. */
export const waitingPerFunction = 20;

/** Longer than a workflow's longest retry delay, and than a failed email waits for its next attempt. */
const recoveryMs = 6 * 60_000;

/** A season lasts weeks, and most hourly runs would have nothing to do. */
const everySixHours = { schedule: "rate(360 minutes)" } as const;
const functions: Readonly<Record<string, FunctionSpec>> = {
  ...manifest,
  SweepDeadlines: { ...manifest.SweepDeadlines, on: everySixHours },
  SealRecords: { ...manifest.SealRecords, on: everySixHours },
};

/** An embedded host whose services can be made to fail. */
export type DisruptedHost = Pick<FaultProxies, "beginFault" | "requestCount"> & {
  /** The running host. `restart` replaces it. */
  readonly host: Host;
  /** Gives the functions `faultTimeoutSeconds` until the result is disposed. */
  readonly shortenTimeouts: () => Disposable;
  /** Makes Lambda fail every workflow task with an error until the result is disposed. */
  readonly failTasks: (errorType: string) => Disposable;
  /** Lets pending retries and one sweep run, as they would within the hour. */
  readonly recover: () => Promise<void>;
  readonly restart: (whileDown: () => void) => Promise<void>;
  readonly close: () => Promise<void>;
};

export async function startDisruptedHost(dataDir: string): Promise<DisruptedHost> {
  const proxies = createFaultProxies();
  let hasShortTimeouts = false;
  let taskError: string | undefined;

  const adapt = ({ timeout = 10, ...spec }: FunctionSpec): FunctionSpec => ({
    ...spec,
    get timeout() {
      return hasShortTimeouts ? faultTimeoutSeconds : timeout;
    },
  });
  const start = () =>
    startHost({
      dataDir,
      port: 0,
      clockStart: demoStartMs,
      env: {},
      functions: Object.fromEntries(Object.entries(functions).map(([name, spec]) => [name, adapt(spec)])),
      gatewayLimits: { waitingPerFunction },
      overrideEndpoints: proxies.start,
      wrapTaskCaller: (callTask) => async (name, payload) =>
        taskError === undefined
          ? callTask(name, payload)
          : { payload: null, error: { errorType: taskError, errorMessage: "Injected fault" } },
    });
  let host = await start();
  const close = async () => {
    await host.close();
    await proxies.close();
  };

  return {
    get host() {
      return host;
    },
    beginFault: proxies.beginFault,
    requestCount: proxies.requestCount,
    shortenTimeouts: () => {
      hasShortTimeouts = true;
      return { [Symbol.dispose]: () => (hasShortTimeouts = false) };
    },
    failTasks: (errorType) => {
      taskError = errorType;
      return { [Symbol.dispose]: () => (taskError = undefined) };
    },
    recover: async () => {
      await host.settled();
      await host.clock.advance(recoveryMs);
      await host.invoke("SweepDeadlines", {});
      await host.settled();
    },
    restart: async (whileDown) => {
      await host.settled();
      await close();
      whileDown();
      host = await start();
      await host.settled();
    },
    close,
  };
}
