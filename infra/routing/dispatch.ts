import type { APIGatewayProxyEventV2, Context } from "aws-lambda";
import { createMatcher, parsePathSegments, type RoutePattern } from "./router.ts";

type Handler = (event: APIGatewayProxyEventV2, context: Context) => Promise<unknown>;

/**
 * Creates the entry point of a function that serves pages. An `ANY` or `$default` route stands for several manifest
 * routes, so the handler and its path parameters are found again from the request.
 */
export function createDispatcher(routes: readonly (RoutePattern & { readonly handler: Handler })[]): Handler {
  const findRoute = createMatcher(routes);
  return async (event, context) => {
    const segments = parsePathSegments(event.rawPath);
    if (!segments) return refusal(400, "Địa chỉ không hợp lệ. The address is malformed.");
    const match = findRoute(event.requestContext.http.method, segments);
    if (match.found === "nothing") return refusal(404, "Không có trang này. No such page.");
    if (match.found === "other methods") {
      const text = "Trang này không nhận cách gửi này. The page does not accept this method.";
      return refusal(405, text, { allow: match.methods.join(", ") });
    }
    const { method, path, handler } = match.route;
    const routeKey = `${method} ${path}`;
    return handler({ ...event, routeKey, pathParameters: match.parameters }, context);
  };
}

/** Plain text is enough: no link or form of the site sends such a request. */
const refusal = (statusCode: number, body: string, headers: Record<string, string> = {}) => ({
  statusCode,
  headers: {
    "content-type": "text/plain; charset=utf-8",
    "x-content-type-options": "nosniff",
    ...headers,
  },
  body,
});
