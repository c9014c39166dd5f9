import { routes } from "#schemas/routes/routes.ts";
import { sameSitePath } from "#schemas/routes/same-site-path.ts";
import type { PageContext } from "./page-context.ts";

/** The lists whose rows lead to a page with a way back, and the query parameters that filter each. */
const filtersByList: Readonly<Record<string, readonly string[]>> = {
  [routes.campaigns()]: ["year", "alliance"],
  [routes.decisions()]: ["season"],
  [routes.desk()]: ["season", "stage", "name", "province", "overdue", "frozen", "holder"],
  [routes.deskSeason()]: ["year"],
  [routes.registryOrganisations()]: ["province", "q"],
};

/** Carries the filtered list's address. The referrer policy hides where a visitor came from. */
const backParameter = "back";

const parsePath = (path: string): URL => new URL(path, "https://site.invalid");

/** Returns the list with only its filters, or undefined if the path is no filtered list. */
function parseFilteredList(path: string): URL | undefined {
  const list = parsePath(sameSitePath(path));
  const names = filtersByList[list.pathname] ?? [];
  const filter = [...list.searchParams].filter(([name, value]) => names.includes(name) && value !== "");
  list.search = new URLSearchParams(filter).toString();
  return filter.length > 0 ? list : undefined;
}

/**
 * Keeps the filter of the list that is shown, or that the visitor came from. An address of that list gets the filters
 * that it does not set itself, and any other page of the site passes them on.
 */
export function keepListFilter(href: string, { path }: Pick<PageContext, "path">): string {
  const list = parseFilteredList(path) ?? parseFilteredList(parsePath(path).searchParams.get(backParameter) ?? "");
  if (!list || !/^\/(?!\/)/u.test(href)) return href;
  const url = parsePath(href);
  const added =
    url.pathname === list.pathname ? list.searchParams : [[backParameter, list.pathname + list.search] as const];
  for (const [name, value] of added) if (!url.searchParams.has(name)) url.searchParams.set(name, value);
  return url.pathname + url.search + url.hash;
}
