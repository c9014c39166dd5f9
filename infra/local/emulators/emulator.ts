import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { Access, Caller } from "../access.ts";

/** Handles one request. A thrown error becomes a 500. */
type Respond = (request: IncomingMessage, response: ServerResponse) => Promise<void>;

/** A running local stand-in for an AWS service. */
export type Emulator = {
  /** The endpoint. It uses an IP address, so that S3 requests are path-style. */
  readonly url: string;
  readonly close: () => Promise<void>;
};

/** Starts an HTTP server on the loopback address; port 0 picks a free port. Uncaught errors become a 500. */
export async function startLoopbackServer(respond: Respond, port = 0): Promise<Emulator> {
  const server = createServer((request, response) => {
    // The SDK corrects its clock skew from this header, and would keep a wrong offset when the virtual clock moves.
    response.sendDate = false;
    respond(request, response).catch((error: unknown) => {
      console.error("an embedded service failed", error);
      if (response.headersSent) response.destroy();
      else response.writeHead(500).end();
    });
  });
  // SDK clients reuse connections, so the server must not be the first to close them.
  server.keepAliveTimeout = 60_000;
  // Browsers upload to S3 directly. Bodies stream to disk, so this bounds their memory.
  server.maxConnections = 1024;

  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, "127.0.0.1", resolve);
  });
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("The server has no TCP port");

  return {
    url: `http://127.0.0.1:${address.port}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => {
          resolve();
        });
        server.closeAllConnections();
      }),
  };
}

const credentialPattern = /^AWS4-HMAC-SHA256 Credential=([^/,\s]+)\//;

/**
 * Identifies a request's caller by the access key in its Authorization header, without verifying the signature. Throws
 * AWS's error for a missing or unknown key.
 */
export function identifyCaller({ headers }: Pick<IncomingMessage, "headers">, access: Access): Caller {
  const [, accessKeyId] = credentialPattern.exec(headers.authorization ?? "") ?? [];
  if (accessKeyId === undefined) {
    throw new ServiceError("MissingAuthenticationTokenException", "The request is not signed.", 403);
  }
  const caller = access.findCaller(accessKeyId);
  if (!caller) {
    throw new ServiceError("UnrecognizedClientException", "The access key is not known here.", 403);
  }
  return caller;
}

/** Reads a request body. Throws a 413 `ServiceError` if it exceeds `limit` bytes, without buffering the excess. */
export async function readRequestBody(request: IncomingMessage, limit: number): Promise<Buffer> {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of request) {
    if (!Buffer.isBuffer(part)) throw new TypeError("a request was decoded before it was read");
    length += part.length;
    // Drain the rest, so that the caller gets the error rather than a broken connection.
    if (length <= limit) parts.push(part);
  }
  if (length > limit) {
    throw new ServiceError("RequestEntityTooLargeException", `larger than ${limit} bytes`, 413);
  }
  return Buffer.concat(parts);
}

/** An AWS error response. `name` is the error type that SDK clients throw. */
export class ServiceError extends Error {
  override readonly name: string;
  readonly status: number;

  constructor(name: string, message: string, status = 400) {
    super(message);
    this.name = name;
    this.status = status;
  }
}

/** `errorName` is the service's error for a body that is not JSON. */
export function parseJsonBody(body: Buffer, errorName = "SerializationException"): unknown {
  try {
    return JSON.parse(body.toString());
  } catch {
    throw new ServiceError(errorName, "The body is not JSON.");
  }
}
