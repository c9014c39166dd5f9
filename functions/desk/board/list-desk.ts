import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { isInScope, type OpenScope } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { matchesDeskFilter, seatKeysByHolderName, type DeskFilter } from "./desk-filter.rules.ts";

type OpenPosition = { readonly cursor: string | undefined; readonly limit?: number; readonly scope?: OpenScope };

/**
 * Loads one page of the open nominations by due date, and keeps those that match. It may keep none. The nominees that
 * the search finds for `name` are all on the first page, wherever their due dates lie.
 */
export async function loadOpenNominations(
  { clock, nominations, registry }: Pick<Deps, "clock" | "nominations" | "registry">,
  filter: DeskFilter,
  { cursor, limit, scope = "national" }: OpenPosition,
): Promise<Page<ListedNomination>> {
  const now = clock.now();
  const hasName = filter.name.trim() !== "";
  const [{ items, next }, holders, { items: found }] = await Promise.all([
    nominations.listOpen(cursor, limit, scope),
    hasName ? registry.listNonOfficerHolders(toLocalDate(now)) : [],
    hasName ? nominations.searchByNominee(filter.name) : { items: [] },
  ]);
  const named = seatKeysByHolderName(filter, holders);
  const isPastOverdue = filter.overdueOnly && items.some(({ due = "9" }) => due >= now);
  const listed = [
    ...(cursor ? [] : found.filter((one) => one.state !== "closed" && isInScope(one, scope))),
    ...items.filter(({ id }) => !found.some((one) => one.id === id)),
  ];
  return {
    items: listed.filter((nomination) => matchesDeskFilter(nomination, filter, now, named)),
    ...(next !== undefined && !isPastOverdue && { next }),
  };
}
