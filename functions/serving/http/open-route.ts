import type { Reply } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { parseRequest } from "../middleware/parse-request.ts";
import { requestOf } from "../middleware/route-event.ts";
import { httpHandler, type HttpHandler } from "./http-handler.ts";
import { type RouteParams, withRouteParams } from "./route-params.ts";

type RouteSpec<Name extends string> = {
  readonly name: Name;
  readonly run: (request: ParsedRequest<RouteParams<NoInfer<Name>>>) => Reply | Promise<Reply>;
};

/** Creates the handler of a public route. It has no session lookup, so its function needs no table access. */
export const openRoute = <Name extends string>({ name, run }: RouteSpec<Name>): HttpHandler =>
  httpHandler({
    name,
    middlewares: [parseRequest()],
    run: (event) => run(withRouteParams<Name>(requestOf(event))),
  });
