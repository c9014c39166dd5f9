import { EventEmitter, once } from "node:events";
import type { ServerResponse } from "node:http";
import type { FunctionSpec } from "#functions/manifest.ts";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import type { GatewayLimits } from "#infra/local/host/gateway/gateway.ts";
import { startTestHost } from "./test-host.ts";

const fixture = (file: string) => `test/local/host/fixtures/${file}` as `functions/${string}.handler.ts`;
const page = { env: [], grants: {}, timeout: 300 } as const;

export const gatedFunctions: Readonly<Record<string, FunctionSpec>> = {
  WaitAtGate: { ...page, routes: { "GET|POST /gated": fixture("wait-at-gate.ts") } },
  TimeOut: { ...page, timeout: 1, routes: { "POST /brief": fixture("wait-at-gate.ts") } },
  WaitInStep: { ...page, on: "task", entry: fixture("wait-at-gate.ts") },
  WaitInLargeStep: { ...page, on: "task", entry: fixture("wait-at-gate.ts"), memory: 1024 },
  Respond: {
    ...page,
    routes: {
      "GET|POST /echo/{id}": fixture("echo-request.ts"),
      "GET /forms": fixture("show-forms.ts"),
      "GET /large": fixture("send-bytes.ts"),
      "GET /healthz": "functions/serving/site/report-health.handler.ts",
    },
  },
};

/** Starts a host whose route `/gated` runs until the test opens the gate. */
export const startGatedHost = async (gatewayLimits: GatewayLimits = {}) => {
  const arrivals = new EventEmitter();
  const held: ServerResponse[] = [];
  let isOpen = false;
  const gate = await startLoopbackServer((_request, response) => {
    if (isOpen) response.end();
    else held.push(response);
    arrivals.emit("arrival");
    return Promise.resolve();
  });
  const host = await startTestHost({ functions: gatedFunctions, gatewayLimits });
  const open = () => {
    isOpen = true;
    for (const response of held.splice(0)) response.end();
  };
  const untilRunning = async (count: number) => {
    while (held.length < count) await once(arrivals, "arrival");
  };
  const gatedUrl = `${host.url}/gated?gate=${gate.url}`;
  return {
    ...host,
    gateUrl: gate.url,
    gatedUrl,
    open,
    untilRunning,
    running: () => held.length,
    /** Takes one slot of the host. Returns a function that frees it. */
    occupy: async (init?: RequestInit) => {
      isOpen = false;
      const response = fetch(gatedUrl, init);
      await untilRunning(1);
      return async () => {
        open();
        await (await response).text();
      };
    },
    [Symbol.asyncDispose]: async () => {
      open();
      await host[Symbol.asyncDispose]();
      await gate.close();
    },
  };
};
