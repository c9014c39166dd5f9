import { httpHandler, type HttpHandler } from "./http-handler.ts";
import { parseRequest } from "./middleware/parse-request.ts";
import { requestOf } from "./middleware/route-event.ts";
import type { Reply } from "./reply.ts";
import type { Asked } from "./request.ts";

type Spec = {
  readonly name: string;
  readonly run: (request: Asked) => Reply | Promise<Reply>;
};

/** A route without a session lookup, so its function needs no table access. */
export const openRoute = ({ name, run }: Spec): HttpHandler =>
  httpHandler({
    name,
    middlewares: [parseRequest()],
    run: (event) => run(requestOf(event)),
  });
