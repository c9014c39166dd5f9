import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { createMatcher, parsePathSegments } from "#infra/routing/router.ts";
import { expandRoutes } from "#infra/routing/routes.ts";

export const allRoutes = Object.values<FunctionSpec>(manifest).flatMap(expandRoutes);
const match = createMatcher(allRoutes);

/** Returns the manifest's pattern for a path, such as `/sessions/{id}`. */
export function routeOf(path: string, method = "GET"): string {
  const found = match(method, parsePathSegments(path.split(/[?#]/)[0]!) ?? []);
  return found.found === "route" ? found.route.path : path;
}

/** The product would call the URL that this page takes. */
export const isLeftOut = (route: string): boolean => route.startsWith("/registry/hooks");

/** The host serves its buckets at the site's own origin, so only the path tells them from a page. */
export function isBucketUrl({ pathname }: URL): boolean {
  const [, firstSegment] = pathname.split("/");
  return Object.values(localConfig.buckets).some((bucket) => bucket === firstSegment);
}

export const needsLink = (route: string): boolean => route.includes("{link}");

export const isDownload = (path: string): boolean => /\.(pdf|xlsx|docx|zip)\b|\/files\/|\/scan$|[?&]file=/.test(path);

/** Tokens differ between runs, so no choice and no printed step may contain one. */
export const withoutTokens = (text: string): string =>
  text.replaceAll(/(?<=^|\s|\d)(\/[a-z]+\/)[\w-]{43}(?![\w-])/g, "$1{link}");
