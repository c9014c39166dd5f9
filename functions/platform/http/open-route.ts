import { httpHandler, type HttpHandler } from "./http-handler.ts";
import { parseRequest } from "../middleware/parse-request.ts";
import { requestOf } from "../middleware/route-event.ts";
import type { Reply } from "../reply.ts";
import type { ParsedRequest } from "../request.ts";

type RouteSpec = {
  readonly name: string;
  readonly run: (request: ParsedRequest) => Reply | Promise<Reply>;
};

/**
 * Creates the handler of a public route. It has no session lookup, so its function needs no table
 * access.
 */
export const openRoute = ({ name, run }: RouteSpec): HttpHandler =>
  httpHandler({
    name,
    middlewares: [parseRequest()],
    run: (event) => run(requestOf(event)),
  });
