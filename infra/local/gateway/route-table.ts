import type { FunctionSpec } from "../../../functions/manifest.ts";
import { expandRoutes, type Route } from "../../routes.ts";

/**
 * The result of routing a request: the function and path parameters, the path's allowed methods, or
 * no match.
 */
export type RouteResult =
  | {
      readonly found: "route";
      readonly name: string;
      readonly routeKey: string;
      readonly parameters: Readonly<Record<string, string>>;
    }
  | { readonly found: "other methods"; readonly methods: readonly string[] }
  | { readonly found: "nothing" };

type ParsedRoute = Pick<Route, "key" | "method"> & {
  readonly name: string;
  readonly segments: readonly string[];
};

/**
 * Creates a router over the manifest's routes. As in an HTTP API, a literal segment beats a
 * parameter, which beats a greedy parameter, from left to right.
 */
export const createRouter = (functions: Readonly<Record<string, FunctionSpec>>) => {
  const routes = Object.entries(functions)
    .flatMap(([name, spec]) => expandRoutes(spec).map((route) => parseRoute(name, route)))
    .sort((a, b) => rank(a).localeCompare(rank(b)));

  return (method: string, path: readonly string[]): RouteResult => {
    const candidates = routes.filter(({ segments }) => matchesPath(segments, path));
    const route = candidates.find((candidate) => [method, "ANY"].includes(candidate.method));
    if (route) {
      const { name, key } = route;
      return { found: "route", name, routeKey: key, parameters: extractParameters(route, path) };
    }
    // A catch-all route does not show that the path exists.
    const known = candidates.filter(({ segments }) => !isGreedy(segments[0]));
    if (known.length === 0) return { found: "nothing" };
    return { found: "other methods", methods: [...new Set(known.map(({ method }) => method))] };
  };
};

/** Splits a path into decoded segments. Returns `undefined` if it is malformed. */
export const parsePathSegments = (path: string): readonly string[] | undefined => {
  try {
    return path.startsWith("/") ? path.slice(1).split("/").map(decodeURIComponent) : undefined;
  } catch {
    return undefined;
  }
};

const parseRoute = (name: string, { key, method, path }: Route): ParsedRoute => {
  if (/\+\}./u.test(path)) throw new Error(`${name}: only the end of a path can be greedy: ${key}`);
  return { name, key, method, segments: path.slice(1).split("/") };
};

const parameterName = (segment: string) => /^\{(.+?)\+?\}$/.exec(segment)?.[1];
const isGreedy = (segment: string | undefined) => segment?.endsWith("+}") ?? false;

const rank = ({ segments }: ParsedRoute) =>
  segments
    .map((segment) => (isGreedy(segment) ? "2" : parameterName(segment) ? "1" : "0"))
    .join("");

const matchesPath = (segments: readonly string[], path: readonly string[]) =>
  (isGreedy(segments.at(-1)) ? path.length >= segments.length : path.length === segments.length) &&
  segments.every((segment, index) =>
    parameterName(segment) ? path[index] !== "" : segment === path[index],
  );

const extractParameters = ({ segments }: ParsedRoute, path: readonly string[]) =>
  Object.fromEntries(
    segments.flatMap((segment, index) => {
      const name = parameterName(segment);
      if (name === undefined) return [];
      return [[name, isGreedy(segment) ? path.slice(index).join("/") : (path[index] ?? "")]];
    }),
  );
