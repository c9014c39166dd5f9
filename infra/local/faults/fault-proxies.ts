import { request as httpRequest, type IncomingMessage, type ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import { startLoopbackServer } from "../emulators/emulator.ts";
import type { Endpoints } from "../settings.ts";

/** The services into which faults can be injected. */
export const faultableServices = ["dynamodb", "s3", "states", "ses", "kms"] as const;
type FaultableService = (typeof faultableServices)[number];

/**
 * The kinds of injected fault. `paused` holds requests until the fault ends, `refused` drops the
 * connection, `throttled` returns a throttling error.
 */
export const faultKinds = ["paused", "refused", "throttled"] as const;
type FaultKind = (typeof faultKinds)[number];

type FaultProxies = {
  /** Starts the proxies and returns the endpoints that the functions should use instead. */
  readonly start: (endpoints: Endpoints) => Promise<Endpoints>;
  /** Starts a fault on a service. Returns a function that ends it. */
  readonly beginFault: (name: FaultableService, kind: FaultKind) => () => void;
  /** The number of requests that the proxies have received. */
  readonly requestCount: () => number;
  readonly close: () => Promise<void>;
};

/**
 * Creates proxies between the functions and the emulators. They forward every request unless a
 * fault is active.
 */
export const createFaultProxies = (): FaultProxies => {
  const activeFaults = new Map<FaultableService, { kind: FaultKind; over: Promise<unknown> }>();
  const proxies: { readonly close: () => Promise<void> }[] = [];
  let requestCount = 0;

  const createHandler =
    (name: FaultableService, target: string) =>
    async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
      requestCount += 1;
      const body = await buffer(request);
      const fault = activeFaults.get(name);
      if (fault?.kind === "refused") {
        request.socket.destroy();
        return;
      }
      if (fault?.kind === "throttled") {
        sendThrottled(name, response);
        return;
      }
      // A request is still forwarded if its caller has timed out in the meantime.
      await fault?.over;
      await forwardRequest(target, request, body, response);
    };

  return {
    start: async (endpoints) => {
      const starting = faultableServices.map(async (name) => {
        const proxy = await startLoopbackServer(createHandler(name, endpoints[name]));
        proxies.push(proxy);
        return [name, proxy.url] as const;
      });
      return { ...endpoints, ...Object.fromEntries(await Promise.all(starting)) };
    },
    beginFault: (name, kind) => {
      const { promise: over, resolve } = Promise.withResolvers<unknown>();
      activeFaults.set(name, { kind, over });
      return () => {
        activeFaults.delete(name);
        resolve(undefined);
      };
    },
    requestCount: () => requestCount,
    close: async () => {
      await Promise.all(proxies.map((proxy) => proxy.close()));
    },
  };
};

/** Sends the service's own throttling error. */
const sendThrottled = (name: FaultableService, response: ServerResponse): void => {
  if (name === "s3") {
    response.writeHead(503, { "content-type": "application/xml" });
    response.end(
      "<Error><Code>SlowDown</Code><Message>Please reduce your request rate.</Message></Error>",
    );
    return;
  }
  const type = "ThrottlingException";
  response.writeHead(400, { "content-type": "application/json", "x-amzn-errortype": type });
  response.end(JSON.stringify({ __type: type, message: "Rate exceeded" }));
};

/** Headers are forwarded unchanged, so the signature stays valid. */
const forwardRequest = async (
  target: string,
  { method, url, headers }: IncomingMessage,
  body: Buffer,
  response: ServerResponse,
): Promise<void> => {
  const finished = Promise.withResolvers<unknown>();
  const upstreamRequest = httpRequest(
    new URL(url ?? "/", target),
    { method, headers },
    (upstreamResponse) => {
      response.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers);
      upstreamResponse.pipe(response);
      upstreamResponse.once("close", finished.resolve);
    },
  );
  upstreamRequest.once("error", () => {
    response.destroy();
    finished.resolve(undefined);
  });
  upstreamRequest.end(body);
  await finished.promise;
};
