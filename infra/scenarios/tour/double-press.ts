import type { IncomingMessage } from "node:http";
import type { Reply } from "#infra/local/host/gateway/reply.ts";

type Joiner = (request: IncomingMessage, body: Buffer, serve: () => Promise<Reply>) => Promise<Reply>;

/**
 * Gives a repeated post the reply of the first, while that one is still being served. A browser shows only the second
 * reply, and the product's own would strand the visitor on a step that the tour is about to finish.
 */
export function createDoublePressJoiner(): Joiner {
  const pendingReplies = new Map<string, Promise<Reply>>();
  return (request, body, serve) => {
    if (request.method !== "POST") return serve();
    const press = JSON.stringify([request.url, request.headers.cookie, body.toString("base64")]);
    const reply = pendingReplies.get(press) ?? serve().finally(() => pendingReplies.delete(press));
    pendingReplies.set(press, reply);
    return reply;
  };
}
