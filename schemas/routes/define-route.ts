type PathValue = string | number;

/** One argument for each `{name}` of a pattern. */
type PathValues<Pattern extends string> = Pattern extends `${string}{${string}}${infer Rest}`
  ? [PathValue, ...PathValues<Rest>]
  : [];

/** The names of a pattern's parameters. */
export type ParamNames<Pattern> = Pattern extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends `${infer Greedy}+` ? Greedy : Name) | ParamNames<Rest>
  : never;

export type Route<Pattern extends `/${string}`> = ((...values: PathValues<Pattern>) => string) & {
  readonly pattern: Pattern;
};

/** `ANY` matches every method. */
type Methods = "GET" | "POST" | "GET|POST" | "ANY";

export type RouteKey = `${Methods} /${string}`;

/**
 * Makes the function that writes a route's path. Values are inserted as given, because an email holds a placeholder in
 * place of its link's token: encode any value that is not an id or a token. A trailing `{path+}` matches all subpaths.
 */
export function defineRoute<Pattern extends `/${string}`>(pattern: Pattern): Route<Pattern> {
  const toPath = (...values: readonly PathValue[]): string => {
    let next = 0;
    return pattern.replaceAll(/\{[^}]+\}/gu, () => String(values[next++]));
  };
  return Object.assign(toPath, { pattern });
}

/** The key under which the manifest gives a route its handler. */
export function routeKey<Method extends Methods, Pattern extends `/${string}`>(
  methods: Method,
  route: { readonly pattern: Pattern },
): `${Method} ${Pattern}` {
  return `${methods} ${route.pattern}`;
}
