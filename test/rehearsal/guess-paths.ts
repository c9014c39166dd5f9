import type { Coverage } from "./coverage.ts";

type Parameters = Readonly<Record<string, string>>;

const maxGuesses = 8;

/**
 * Fills a route's parameters from the paths that have worked. Those that share the longest start
 * with the route come first, and a parameter that they lack is taken from any other path.
 */
export const guessPaths = (pattern: string, known: Coverage["knownPaths"]): readonly string[] => {
  const names = [...pattern.matchAll(/\{(\w+)/gu)].map(([, name = ""]) => name);
  const [first] = names;
  if (first === undefined) return [pattern];
  const recent = [...known.values()].toReversed();
  const start = pattern.slice(0, pattern.indexOf("{"));
  const score = ({ routeKey, parameters }: (typeof recent)[number]) => {
    const path = routeKey.split(" ")[1] ?? "";
    const shared = names.filter((name) => name in parameters).length;
    // `/desk/nominations/{id}` takes the ids of `/nominations/{id}`.
    const sameRecords = path.includes(`/${start.split("/").at(-2) ?? ""}/{${first}}`);
    return (path === pattern ? 100 : 0) + (sameRecords ? 10 : 0) + shared;
  };
  const anyValue = Object.assign({}, ...[...known.values()].map((one) => one.parameters)) as Parameters;
  const paths = recent
    .filter(({ parameters }) => first in parameters)
    .toSorted((a, b) => score(b) - score(a))
    .map(({ parameters }) =>
      pattern.replaceAll(/\{(\w+)\+?\}/gu, (_, name: string) =>
        encodeURIComponent(parameters[name] ?? anyValue[name] ?? "1"),
      ),
    );
  return [...new Set(paths)].slice(0, maxGuesses);
};
