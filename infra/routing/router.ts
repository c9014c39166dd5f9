/** One method and path pattern. `ANY` matches every method. */
export type RoutePattern = { readonly method: string; readonly path: string };

/** The route of a request and its path parameters, the path's allowed methods, or no match. */
export type RouteMatch<Route> =
  | {
      readonly found: "route";
      readonly route: Route;
      readonly parameters: Readonly<Record<string, string>>;
    }
  | { readonly found: "other methods"; readonly methods: readonly string[] }
  | { readonly found: "nothing" };

/**
 * Creates a matcher over `routes`. A literal segment beats a parameter, which beats a greedy parameter, from left to
 * right. HEAD is matched as GET.
 */
export function createMatcher<Route extends RoutePattern>(routes: readonly Route[]) {
  const ranked = routes
    .map((route) => {
      const segments = parsePattern(route.path);
      return { route, segments, rank: segments.map(rankSegment).join("") };
    })
    .sort((a, b) => Number(a.rank > b.rank) - Number(a.rank < b.rank));

  return (method: string, path: readonly string[]): RouteMatch<Route> => {
    const accepted = [method === "HEAD" ? "GET" : method, "ANY"];
    const candidates = ranked.filter(({ segments }) => matchesPath(segments, path));
    const best = candidates.find(({ route }) => accepted.includes(route.method));
    if (best) {
      return { found: "route", route: best.route, parameters: parametersOf(best.segments, path) };
    }

    // A catch-all route does not show that the path exists.
    const known = candidates.filter(({ segments }) => !isGreedy(segments[0]));
    if (known.length === 0) return { found: "nothing" };
    const methods = known.flatMap(({ route }) => (route.method === "GET" ? ["GET", "HEAD"] : [route.method]));
    return { found: "other methods", methods: [...new Set(methods)] };
  };
}

/** Splits a path into decoded segments. Returns `undefined` if it is malformed. */
export function parsePathSegments(path: string): readonly string[] | undefined {
  try {
    return path.startsWith("/") ? path.slice(1).split("/").map(decodeURIComponent) : undefined;
  } catch {
    return undefined;
  }
}

/** Splits a path pattern into segments. */
export function parsePattern(path: string): readonly string[] {
  if (/\+\}./u.test(path)) throw new Error(`Only the end of a path can be greedy: ${path}`);
  return path.slice(1).split("/");
}

/** Returns the name in `{name}` or `{name+}`, or `undefined` for a literal segment. */
export const parameterName = (segment: string): string | undefined => /^\{(.+?)\+?\}$/.exec(segment)?.[1];

/** Whether a segment or a whole pattern ends in a greedy parameter. */
export const isGreedy = (pattern: string | undefined): boolean => pattern?.endsWith("+}") ?? false;

/** Gives a segment one digit. A route's rank joins its segments' digits, and the rank that sorts first wins. */
function rankSegment(segment: string): string {
  if (isGreedy(segment)) return "2";
  return parameterName(segment) ? "1" : "0";
}

const matchesPath = (segments: readonly string[], path: readonly string[]) =>
  (isGreedy(segments.at(-1)) ? path.length >= segments.length : path.length === segments.length) &&
  segments.every((segment, index) => (parameterName(segment) ? path[index] !== "" : segment === path[index]));

const parametersOf = (segments: readonly string[], path: readonly string[]) =>
  Object.fromEntries(
    segments.flatMap((segment, index) => {
      const name = parameterName(segment);
      if (name === undefined) return [];
      return [[name, isGreedy(segment) ? path.slice(index).join("/") : (path[index] ?? "")]];
    }),
  );
