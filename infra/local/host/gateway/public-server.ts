import type { RequestListener } from "node:http";
import { fontContents } from "#schemas/runtime/font-contents.ts";
import { errorCodeOf, StartFailure } from "../../errors.ts";
import { createBufferBudget } from "./buffer-budget.ts";
import { busyReply } from "./busy-reply.ts";
import { maxBodyBytes, readReservedBody } from "./limited-body.ts";
import { listenOnLoopback } from "./loopback.ts";
import { sendReply } from "./send-reply.ts";

export type PublicServer = {
  readonly url: string;
  /** Starts passing requests to `listener`. Until then, they get a 503. */
  readonly serve: (listener: RequestListener) => void;
  readonly close: () => Promise<void>;
};

/**
 * Binds the host's public port. Call it before starting anything else, so that a port conflict fails without side
 * effects. `onDrop` is called for each connection beyond the limit.
 */
export async function openPublicServer(port: number, onDrop: () => void): Promise<PublicServer> {
  let listener = createStartingListener();
  const server = await listenOnLoopback(
    (request, response) => {
      listener(request, response);
    },
    port,
    onDrop,
  ).catch((error: unknown) => {
    throw toListenFailure(error, port);
  });

  return {
    url: `http://localhost:${server.port}`,
    serve: (next) => {
      listener = next;
    },
    close: server.close,
  };
}

/** The function that serves assets does not run yet, so the host itself sends the starting page's fonts. */
function createStartingListener(): RequestListener {
  const refuse = createRefusingListener("starting");
  const headers = { "content-type": "font/woff2", "cache-control": "public, max-age=31536000, immutable" };
  return (request, response) => {
    const font = request.method === "GET" && request.url?.endsWith(".woff2") ? fontContents[request.url] : undefined;
    if (font === undefined) refuse(request, response);
    else sendReply(request, response, { status: 200, headers, body: Buffer.from(font, "base64") });
  };
}

/** Refuses every request, during a start, on a full disk or with a wrong clock, and keeps a posted form. */
export function createRefusingListener(
  outcome: "starting" | "disk full" | "clock wrong",
  helpLine?: string,
): RequestListener {
  const buffers = createBufferBudget();
  const refuse = async (...[request, response]: Parameters<RequestListener>) => {
    const { socket } = request;
    using reservation = buffers.reserveBody();
    const body = await readReservedBody(request, maxBodyBytes, reservation);
    const canKeep = typeof body !== "string" && buffers.hasRoomForResponse();
    sendReply(request, response, busyReply(request, canKeep ? body : undefined, outcome, helpLine));
    buffers.trackUnsent(response, socket);
  };
  return (request, response) => {
    refuse(request, response).catch((error: unknown) => {
      const hasClientLeft = !request.complete && request.destroyed;
      if (!hasClientLeft) console.error("the host could not send its refusal", error);
      response.destroy();
    });
  };
}

function toListenFailure(error: unknown, port: number) {
  const code = errorCodeOf(error);
  const cause = { cause: error };
  if (code === "EADDRINUSE") {
    return new StartFailure(`port ${port} is in use: stop what uses it, or set PORT`, cause);
  }
  if (code === "EACCES") {
    return new StartFailure(`port ${port} is reserved by the system: set PORT to another one, above 1023`, cause);
  }
  return error;
}
