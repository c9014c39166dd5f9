import type { RequestListener } from "node:http";
import { listDemoUsers } from "#infra/scenarios/demo/people.ts";
import { withFileProxy } from "../gateway/file-proxy.ts";
import { createGateway } from "../gateway/gateway.ts";
import { findWorstProblem } from "../gateway/health-problems.ts";
import { warnOfOtherHostName } from "../gateway/host-name-warning.ts";
import { createHostPathHandler } from "../gateway/host-paths.ts";
import type { HostExtension } from "../host-types.ts";
import type { OperationWatch } from "../monitoring/operation-watch.ts";
import { readTrustedProxies } from "../settings.ts";
import type { HostBase } from "./open-base.ts";
import type { Backend } from "./start-backend.ts";

type Site = {
  /** Answers the public port. */
  readonly listener: RequestListener;
  readonly extend: (extension: HostExtension) => void;
};

export async function buildSite(
  base: HostBase,
  backend: Backend,
  watch: OperationWatch | undefined,
  cleanup: AsyncDisposableStack,
): Promise<Site> {
  const { settings, folder, access, clock, monitor, server } = base;
  const { functions, serverMode } = settings;
  const { invoke } = backend;
  const { endpoints } = backend.services;

  let extension: HostExtension | undefined;
  const extend = (added: HostExtension) => {
    extension = added;
  };

  const gateway = createGateway({
    functions,
    invoke,
    clock,
    log: base.openLog("requests.jsonl"),
    printedUrl: serverMode ? undefined : server.url,
    handleHostPath: serverMode ? undefined : buildHostPaths(base, backend, () => extension?.pages ?? {}),
    aroundRoute: (request, body, invokeRoute) => extension?.aroundRoute(request, body, invokeRoute) ?? invokeRoute(),
    limits: settings.gatewayLimits,
    findProblem: () =>
      findWorstProblem({
        "sending-held": watch?.isHeld(),
        "certificate-expired": watch?.isCertificateExpired(),
        ...serverMode?.listProblems(monitor.figures()),
      }),
  });

  if (serverMode) {
    const parts = { access, clock, endpoints, folder, gateway, invoke, monitor, watch };
    return { listener: await serverMode.attach(parts, cleanup), extend };
  }

  const origins = { storeUrl: endpoints.s3, publicUrl: server.url, acceptsVisitorOrigin: true };
  return { listener: warnOfOtherHostName(withFileProxy(origins, gateway)), extend };
}

function buildHostPaths(
  { settings, access, clock, monitor, server }: HostBase,
  { invoke, asyncInvoker, services, isDemo }: Backend,
  extraPages: () => HostExtension["pages"],
): ReturnType<typeof createHostPathHandler> {
  return createHostPathHandler({
    extraPages,
    invoke,
    invokeAsync: asyncInvoker.enqueue,
    clock,
    publicUrl: server.url,
    endpoints: services.endpoints,
    mailbox: services.mailbox,
    workflows: services.states,
    isDemo,
    figures: monitor.figures,
    isBehindProxy: readTrustedProxies(settings.env) !== "",
    access,
    people: isDemo ? listDemoUsers() : [],
  });
}
