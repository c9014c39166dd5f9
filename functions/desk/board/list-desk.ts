import type { ListedNomination } from "../../../schemas/nominations/nomination.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import type { Deps } from "../../ports/deps.ts";
import type { OpenNominationFilter } from "../../ports/nominations/nominations.ts";
import type { Page } from "../../ports/paging.ts";
import type { WaitDeps } from "../../work/stalls/load-waits.ts";
import {
  matchesDeskFilter,
  matchesProvince,
  isFiltered,
  seatKeysByHolderName,
  type DeskFilter,
} from "./desk-filter.rules.ts";
import { buildDeskRows } from "./desk-rows.ts";
import type { DeskRow } from "./desk.rules.ts";

/**
 * Loads one page of desk rows: open nominations by due date, with their holders and undelivered
 * emails.
 */
export async function listDesk(deps: WaitDeps, filter: DeskFilter, cursor?: string): Promise<Page<DeskRow>> {
  const now = deps.clock.now();
  const [found, { undelivered }] = await Promise.all([
    loadOpenNominations(deps, filter, cursor),
    deps.mailRecords.listLatestUndelivered(now),
  ]);
  // This list shows no stalls, so it does not matter whether a session is running.
  const rows = await buildDeskRows(deps, found.items, { undelivered, sessions: [] });
  return { items: rows, ...(found.next !== undefined && { next: found.next }) };
}

/** Loads one page of the open nominations that match the desk's filters, ordered by due date. */
export async function loadOpenNominations(
  { clock, nominations, registry }: Pick<Deps, "clock" | "nominations" | "registry">,
  filter: DeskFilter,
  cursor?: string,
  limit?: number,
): Promise<Page<ListedNomination>> {
  const now = clock.now();
  const criteria = {
    nomineeName: filter.name.trim(),
    frozen: filter.frozenOnly,
    limit,
    dueBefore: filter.overdueOnly ? now : undefined,
  };
  if (!isFiltered(filter)) return nominations.listOpen(cursor, { limit });
  const holders = criteria.nomineeName === "" ? [] : await registry.listNonOfficerHolders(toLocalDate(now));
  const named = seatKeysByHolderName(filter, holders);
  return nominations.listOpen(cursor, {
    ...criteria,
    ...(criteria.nomineeName === "" && (await loadScope(registry, filter))),
    matches: (nomination) => matchesDeskFilter(nomination, filter, now, named),
  });
}

/**
 * Not for a search by name, which spends the page's requests on the name index. Provinces are
 * excluded, not listed, because a national unit may be in one that has no alliance.
 */
async function loadScope(
  registry: Deps["registry"],
  { season, stage, province }: DeskFilter,
): Promise<OpenNominationFilter> {
  const alliances = province.trim() === "" ? [] : await registry.listAlliances();
  const provinces = new Set(alliances.map((alliance) => alliance.province));
  return {
    seasonId: season || undefined,
    stage: stage || undefined,
    exceptProvinces: [...provinces].filter((name) => !matchesProvince(name, province)),
  };
}
