import { request as httpRequest, type IncomingMessage, type ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import type { Endpoints } from "#infra/local/host/settings.ts";

/** The services into which faults can be injected. */
export const faultableServices = ["dynamodb", "s3", "states", "ses", "kms"] as const;
export type FaultableService = (typeof faultableServices)[number];

/** An error response. `details` are further fields of its JSON body. */
type ErrorReply = { readonly status: number; readonly error: string; readonly details?: object };

/** What a proxy does with a request: forward a body, answer it, or drop the connection. */
type Treatment = { readonly forward: Buffer } | ErrorReply | { readonly json: object } | "drop";

/** Decides on a request by its body. `over` resolves when the fault ends. */
export type Fault = (body: Buffer, over: Promise<unknown>) => Treatment | Promise<Treatment>;

/** Holds requests until the fault ends, and forwards them even if the caller has timed out. */
export const pause: Fault = async (body, over) => {
  await over;
  return { forward: body };
};

export type FaultProxies = {
  /** Starts the proxies and returns the endpoints that the functions should use instead. */
  readonly start: (endpoints: Endpoints) => Promise<Endpoints>;
  /** Starts a fault on a service. It lasts until the result is disposed. */
  readonly beginFault: (name: FaultableService, fault: Fault) => Disposable;
  /** The number of requests that the proxies have received. */
  readonly requestCount: () => number;
  readonly close: () => Promise<void>;
};

/** Creates proxies between the functions and the emulators. They forward every request unless a fault is active. */
export function createFaultProxies(): FaultProxies {
  const activeFaults = new Map<FaultableService, (body: Buffer) => ReturnType<Fault>>();
  const proxies: { readonly close: () => Promise<void> }[] = [];
  let requestCount = 0;

  const createHandler =
    (name: FaultableService, target: string) =>
    async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
      requestCount += 1;
      const body = await buffer(request);
      const treatment = (await activeFaults.get(name)?.(body)) ?? { forward: body };
      if (treatment === "drop") request.socket.destroy();
      else if ("error" in treatment) sendError(name, treatment, response);
      else if ("json" in treatment) response.end(JSON.stringify(treatment.json));
      else await forwardRequest(target, request, treatment.forward, response);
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
    beginFault: (name, fault) => {
      const { promise: over, resolve } = Promise.withResolvers<unknown>();
      activeFaults.set(name, (body) => fault(body, over));
      return {
        [Symbol.dispose]: () => {
          activeFaults.delete(name);
          resolve(undefined);
        },
      };
    },
    requestCount: () => requestCount,
    close: async () => {
      await Promise.all(proxies.splice(0).map((proxy) => proxy.close()));
    },
  };
}

function sendError(name: FaultableService, { status, error, details }: ErrorReply, response: ServerResponse): void {
  const message = "Injected fault";
  if (name === "s3") {
    response.writeHead(status, { "content-type": "application/xml" });
    response.end(`<Error><Code>${error}</Code><Message>${message}</Message></Error>`);
    return;
  }
  response.writeHead(status, { "content-type": "application/json", "x-amzn-errortype": error });
  response.end(JSON.stringify({ __type: error, message, ...details }));
}

/** Forwards the headers of an unchanged body as they are, so the signature stays valid. */
export async function forwardRequest(
  target: string,
  { method, url, headers }: IncomingMessage,
  body: Buffer,
  response: ServerResponse,
): Promise<void> {
  const finished = Promise.withResolvers<unknown>();
  const upstreamRequest = httpRequest(
    new URL(url ?? "/", target),
    {
      method,
      headers: {
        ...headers,
        ...("content-length" in headers && { "content-length": body.length }),
      },
    },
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
}
