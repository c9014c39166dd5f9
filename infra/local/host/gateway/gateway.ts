import { randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { FunctionSpec } from "#functions/manifest.ts";
import { retryAfterSeconds } from "#schemas/runtime/retry-after.ts";
import type { VirtualClock } from "../clock.ts";
import { maxConcurrentCalls } from "../functions/concurrency.ts";
import type { Invoke } from "../functions/invocation.ts";
import { createSemaphore } from "../functions/semaphore.ts";
import type { LogFile } from "../monitoring/log-file.ts";
import { type AdmissionLimits, createAdmission } from "./admission.ts";
import { type BufferLimits, createBufferBudget, largeBodyBytes } from "./buffer-budget.ts";
import { busyReply, overloadedHealthReply } from "./busy-reply.ts";
import { type HealthProblem, healthProblems } from "./health-problems.ts";
import { buildHttpEvent } from "./http-event.ts";
import { parseHttpResult } from "./http-result.ts";
import { maxBodyBytes, maxFileFormBytes, readReservedBody } from "./limited-body.ts";
import { problemReply, tooLargeReply } from "./problem.ts";
import { jsonReply, type Reply } from "./reply.ts";
import { createRouter, parsePathSegments, type RouteResult } from "./route-table.ts";
import { sendReply } from "./send-reply.ts";
import { toPrintedOrigin, toVisitorOrigin } from "./visitor-origin.ts";

export type GatewayLimits = Partial<AdmissionLimits & BufferLimits>;

/** Runs outside the route's queue, so it may send requests to the gateway itself. */
export type AroundRoute = (request: IncomingMessage, body: Buffer, invokeRoute: () => Promise<Reply>) => Promise<Reply>;

type GatewayDeps = {
  readonly aroundRoute: AroundRoute;
  readonly functions: Readonly<Record<string, FunctionSpec>>;
  readonly invoke: Invoke;
  readonly clock: VirtualClock;
  readonly log: LogFile;
  readonly limits?: GatewayLimits | undefined;
  readonly findProblem?: () => HealthProblem | undefined;
  /** The address that the functions know, if visitors may use any loopback address instead. A server has none. */
  readonly printedUrl?: string | undefined;
  /** Handles the host's own paths. Returns `undefined` for any other. A server has none. */
  readonly handleHostPath: ((request: IncomingMessage, path: string) => Promise<Reply | undefined>) | undefined;
};

type RouteMatch = Extract<RouteResult, { readonly found: "route" }>;

/** `refused` marks a request that the host had no room for. */
type LoggedRequest = { route: string; refused?: true };

type Exchange = { readonly request: IncomingMessage; readonly logged: LoggedRequest };

/** The host's own paths that read a body or the mailbox. The others show the figures at any load. */
const queuedHostPath = /^\/(?:_local\/(?:mail|sign-in|clock)|2015-03-31)\b/u;

/**
 * Creates the request listener that emulates an API Gateway HTTP API in front of the functions. It bounds running
 * requests, waiting requests and buffered bytes, and refuses the rest with a 503.
 */
export function createGateway(deps: GatewayDeps) {
  const { functions, clock, log, handleHostPath, printedUrl } = deps;
  const findRoute = createRouter(functions);
  const admit = createAdmission(deps.limits);
  const buffers = createBufferBudget(deps.limits);
  // The wait ends before the server's timeout for receiving a request.
  const largeReads = createSemaphore(4, { maxWaitMs: 50_000, maxWaiters: 100 });
  let overloadedUntil = 0;

  const refuse = ({ request, logged }: Exchange, body?: Buffer): Reply => {
    logged.refused = true;
    overloadedUntil = clock.now() + retryAfterSeconds * 1000;
    return busyReply(request, buffers.hasRoomForResponse() ? body : undefined);
  };

  /** Resolves to undefined if the request must be refused. */
  const runInTurn = (queue: string, bodyBytes: number, work: () => Promise<Reply>) =>
    admit(
      {
        queue,
        slots: maxConcurrentCalls(functions[queue] ?? {}),
        hasLargeBody: bodyBytes >= largeBodyBytes,
      },
      async () => (buffers.hasRoomForResponse() ? work() : undefined),
    );

  const replyToHostPath = async (exchange: Exchange, path: string) => {
    if (!handleHostPath) return undefined;
    const { request } = exchange;
    const { accept, "content-length": bodyBytes = 0 } = request.headers;
    const [queue] = queuedHostPath.exec(path) ?? [];
    if (queue === undefined) return handleHostPath(request, path);
    const work = async () => (await handleHostPath(request, path)) ?? problemReply(404, accept);
    return (await runInTurn(queue, Number(bodyBytes), work)) ?? refuse(exchange);
  };

  const reply = async (exchange: Exchange): Promise<Reply> => {
    const { request, logged } = exchange;
    const { method = "", url = "", headers } = request;
    const { accept } = headers;
    const [path = ""] = url.split("?");
    const segments = parsePathSegments(path);
    if (!segments) return problemReply(400, accept);

    const hostReply = await replyToHostPath(exchange, path);
    if (hostReply) {
      logged.route = `${method} /${segments[0] ?? ""}`;
      return hostReply;
    }

    // HEAD is routed as GET, and the body is dropped when the reply is sent.
    const routedMethod = method === "HEAD" ? "GET" : method;
    const match = findRoute(routedMethod, segments);
    if (match.found === "nothing") return problemReply(404, accept);
    if (match.found === "other methods") {
      return problemReply(405, accept, { allow: match.methods.join(", ") });
    }

    logged.route = `${routedMethod} ${match.routeKey.split(" ")[1] ?? ""}`;
    const unhealthy = logged.route === "GET /healthz" ? findUnhealthyReply() : undefined;
    return unhealthy ?? replyToRoute(exchange, match, routedMethod);
  };

  /** The health check's function knows nothing of the host's own problems, so the gateway reports them. */
  const findUnhealthyReply = (): Reply | undefined => {
    if (clock.now() < overloadedUntil) return overloadedHealthReply();

    const status = deps.findProblem?.();
    return status ? jsonReply(200, { status, detail: healthProblems[status] }) : undefined;
  };

  const replyToRoute = async (exchange: Exchange, match: RouteMatch, method: string) => {
    const { request } = exchange;
    const { accept, "content-type": type = "" } = request.headers;
    const limit = type.startsWith("multipart/form-data") ? maxFileFormBytes : maxBodyBytes;

    using held = new DisposableStack();
    // A large body waits unread for a turn. If it gets none, it is still read, provided that the buffers have room.
    if (Number(request.headers["content-length"]) >= largeBodyBytes) {
      const release = await largeReads.acquire();
      if (release) held.defer(release);
    }

    using reservation = buffers.reserveBody();
    // Read before queueing, so that a slow client occupies no slot.
    const body = await readReservedBody(request, limit, reservation);
    if (body === "too large") return tooLargeReply(request.url ?? "", accept);
    if (body === "no room") return refuse(exchange);

    const work = () => invokeRoute(deps, request, match, method, body);
    const queue = async () => (await runInTurn(match.name, body.length, work)) ?? refuse(exchange, body);
    return await deps.aroundRoute(request, body, queue);
  };

  return (request: IncomingMessage, response: ServerResponse): void => {
    const start = performance.now();
    const logged: LoggedRequest = { route: "-" };
    const { socket } = request;
    reply({ request, logged })
      .then((result) => (printedUrl === undefined ? result : toVisitorOrigin(result, request.headers, printedUrl)))
      .catch((error: unknown) => {
        if (!request.complete && request.destroyed) return undefined;
        console.error("the gateway failed", error);
        return problemReply(500, request.headers.accept);
      })
      .then((result) => {
        if (!result) return;
        sendReply(request, response, result);
        buffers.trackUnsent(response, socket);
        // Log the route, never the path: a link's path contains its token.
        const milliseconds = Math.round(performance.now() - start);
        const at = new Date(clock.now()).toISOString();
        log.write({ at, ...logged, status: result.status, milliseconds });
      })
      .catch((error: unknown) => {
        console.error("the gateway could not send a response", error);
        log.write({ at: new Date(clock.now()).toISOString(), route: logged.route, status: 500 });
        response.destroy();
      });
  };
}

async function invokeRoute(
  { invoke, clock, printedUrl }: GatewayDeps,
  request: IncomingMessage,
  match: RouteMatch,
  method: string,
  body: Buffer,
): Promise<Reply> {
  const { headers, url = "" } = request;
  const { accept } = headers;
  const { name, routeKey, parameters } = match;
  const [path = "", ...rest] = url.split("?");
  const event = buildHttpEvent({
    routeKey,
    method,
    path,
    query: rest.join("?"),
    headers: printedUrl === undefined ? headers : toPrintedOrigin(headers, printedUrl),
    body,
    parameters,
    sourceIp: request.socket.remoteAddress ?? "127.0.0.1",
    requestId: randomUUID(),
    at: clock.now(),
  });

  const invocation = await invoke(name, JSON.stringify(event));
  if (invocation.outcome === "throttled") return busyReply(request, body);
  // A starved host may reach Lambda's timeout before the function has rendered its own 503.
  if (invocation.outcome === "failed" && invocation.error.errorType === "Sandbox.Timedout")
    return busyReply(request, body, "timed out");
  if (invocation.outcome !== "answered") return problemReply(500, accept);
  return parseHttpResult(invocation.payload) ?? problemReply(500, accept);
}
