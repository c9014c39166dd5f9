import type middy from "@middy/core";
import type { APIGatewayProxyEventV2 } from "aws-lambda";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";

/** API Gateway's event with what a route's middlewares have added so far. */
export type RouteEvent = APIGatewayProxyEventV2 & {
  /** Set by `parseRequest`. */
  readonly parsed?: ParsedRequest;
  /** Set by `loadSession` when the caller is signed in. */
  readonly viewer?: Viewer | undefined;
  /** Set by `loadSession` when the caller has an old sign-in, whether or not the route accepts it. */
  readonly oldSignInEmail?: string | undefined;
};

/** Runs before a route's handler. It rejects a request by throwing or by returning a reply. */
export type RouteMiddleware = middy.MiddlewareObj<RouteEvent, Reply>;

/** Returns the parsed request. Throws if the chain lacks `parseRequest`. */
export function requestOf({ parsed }: RouteEvent): ParsedRequest {
  if (!parsed) throw new Error("The parseRequest middleware must come first in the chain");
  return parsed;
}
