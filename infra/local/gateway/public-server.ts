import type { RequestListener } from "node:http";
import { errorCodeOf, StartFailure } from "../errors.ts";
import { listenOnLoopback } from "./loopback.ts";
import { problemReply } from "./problem.ts";
import { sendReply } from "./send-reply.ts";

/** The host's public HTTP server. */
type PublicServer = {
  readonly url: string;
  /** Starts passing requests to `listener`. Until then, they get a 503. */
  readonly serve: (listener: RequestListener) => void;
  readonly close: () => Promise<void>;
};

/**
 * Binds the host's public port. Call it before starting anything else, so that a port conflict
 * fails without side effects.
 */
export const openPublicServer = async (port: number): Promise<PublicServer> => {
  let listener: RequestListener = (request, response) => {
    sendReply(request, response, problemReply(503, request.headers.accept, { "retry-after": "1" }));
  };
  const server = await listenOnLoopback((request, response) => {
    listener(request, response);
  }, port).catch((error: unknown) => {
    throw toListenFailure(error, port);
  });

  return {
    url: `http://localhost:${server.port}`,
    serve: (next) => {
      listener = next;
    },
    close: server.close,
  };
};

const toListenFailure = (error: unknown, port: number) => {
  const code = errorCodeOf(error);
  const cause = { cause: error };
  if (code === "EADDRINUSE") {
    return new StartFailure(`port ${port} is in use: stop what uses it, or set PORT`, cause);
  }
  if (code === "EACCES") {
    return new StartFailure(`port ${port} may not be opened: set PORT to one above 1023`, cause);
  }
  return error;
};
