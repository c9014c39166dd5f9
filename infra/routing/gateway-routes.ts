import type { FunctionSpec } from "#functions/manifest.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { isGreedy, parameterName, parsePattern, type RoutePattern } from "./router.ts";

/** A route and the name of the function that it invokes. */
type OwnedRoute = RoutePattern & { readonly name: string };

/** A route of the HTTP API. `key` is `METHOD /path` or `$default`. */
export type GatewayRoute = { readonly key: string; readonly name: string };

/** The manifest route of the 404 page. Its function becomes the API's `$default`. */
const notFoundRoute = "GET /{path+}";

/** The default quota of routes per HTTP API. */
export const maxRoutesPerApi = 300;

/**
 * Gives every manifest path its own route on the HTTP API.
 *
 * One `ANY` stands for GET, HEAD and POST, and the function refuses other methods. Where a path
 * contains another function's, both spell out their methods, because AWS documents that a literal
 * beats a parameter, but not whether `ANY /a/new` beats `GET /a/{id}`.
 */
export function deriveGatewayRoutes(functions: Readonly<Record<string, FunctionSpec>>): readonly GatewayRoute[] {
  const all = Object.entries(functions).flatMap(([name, spec]) =>
    expandRoutes(spec).map((route) => ({ ...route, name })),
  );
  const fallback = all.find(({ key }) => key === notFoundRoute);
  if (!fallback) throw new Error(`The manifest has no route ${notFoundRoute}`);
  const routes = all.filter((route) => route !== fallback);

  const methodsOf = (route: OwnedRoute): readonly string[] => {
    if (routes.some((other) => contains(other, route) || contains(route, other))) {
      return route.method === "GET" ? ["GET", "HEAD"] : [route.method];
    }
    const hasGet = routes.some(({ method, path }) => method === "GET" && path === route.path);
    return [hasGet ? "ANY" : route.method];
  };
  const owners = new Map<string, string>(
    routes.flatMap((route) => methodsOf(route).map((method) => [`${method} ${route.path}`, route.name] as const)),
  ).set("$default", fallback.name);
  return [...owners].map(([key, name]) => ({ key, name }));
}

/**
 * Whether API Gateway refuses to hold both routes. It answers 409 to a duplicate key, and to two variable names under
 * one parent path, whatever the methods. `{id}` and `{id+}` are two names.
 */
export function routesConflict(key: string, otherKey: string): boolean {
  const [segments = [], others = []] = [key, otherKey].map((one) => one.split("/").slice(1));
  const fork = segments.findIndex((segment, index) => segment !== others[index]);
  return key === otherKey || [segments[fork], others[fork]].every((one) => one?.startsWith("{"));
}

/** Whether `wide` belongs to another function and matches every path that `narrow` matches. */
function contains(wide: OwnedRoute, narrow: OwnedRoute): boolean {
  const [outer, inner] = [parsePattern(wide.path), parsePattern(narrow.path)];
  return (
    wide.name !== narrow.name &&
    !isGreedy(wide.path) &&
    outer.length === inner.length &&
    outer.every((segment, index) => parameterName(segment) !== undefined || segment === inner[index])
  );
}
