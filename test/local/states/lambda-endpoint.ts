import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";

/** An invocation whose response stays open until `answer` is called. */
export type PendingInvocation = {
  readonly name: string;
  readonly payload: Readonly<Record<string, unknown>>;
  readonly answer: (body: unknown, status?: number, headers?: Record<string, string>) => void;
};

/**
 * Starts a fake Lambda Invoke endpoint. `onCall` receives every invocation and may leave it
 * unanswered.
 */
export const startFakeLambda = async (onCall: (call: PendingInvocation) => void) => {
  const receive = async (request: IncomingMessage, response: ServerResponse) => {
    const name = /\/functions\/([^/]+)\/invocations$/u.exec(request.url ?? "")?.[1] ?? "";
    const payload = (await json(request)) as PendingInvocation["payload"];
    onCall({
      name: decodeURIComponent(name),
      payload,
      answer: (body, status = 200, headers = {}) => {
        response.writeHead(status, headers).end(JSON.stringify(body));
      },
    });
  };
  const server = createServer((request, response) => void receive(request, response));
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));

  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    close: async () => {
      server.closeAllConnections();
      await new Promise((closed) => server.close(closed));
    },
  };
};
