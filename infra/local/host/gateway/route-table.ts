import type { FunctionSpec } from "#functions/manifest.ts";
import { createMatcher } from "#infra/routing/router.ts";
import { expandRoutes } from "#infra/routing/routes.ts";

export { parsePathSegments } from "#infra/routing/router.ts";

/** The result of routing a request: the function and path parameters, the path's allowed methods, or no match. */
export type RouteResult =
  | {
      readonly found: "route";
      readonly name: string;
      readonly routeKey: string;
      readonly parameters: Readonly<Record<string, string>>;
    }
  | { readonly found: "other methods"; readonly methods: readonly string[] }
  | { readonly found: "nothing" };

export function createRouter(functions: Readonly<Record<string, FunctionSpec>>) {
  const findRoute = createMatcher(
    Object.entries(functions).flatMap(([name, spec]) => expandRoutes(spec).map((route) => ({ ...route, name }))),
  );
  return (method: string, path: readonly string[]): RouteResult => {
    const match = findRoute(method, path);
    if (match.found !== "route") return match;
    const { route, parameters } = match;
    return { found: "route", name: route.name, routeKey: route.key, parameters };
  };
}
