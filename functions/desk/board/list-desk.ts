import type { ListedNomination } from "../../../schemas/nomination.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import type { World } from "../../ports/deps.ts";
import type { Page } from "../../ports/paging.ts";
import type { DeskRow } from "../desk.rules.ts";
import { rowsOf } from "../desk-rows.ts";
import { fitsDeskFilter, isFiltered, seatsNamed, type DeskFilter } from "./desk-filter.rules.ts";

/** Open nominations by due date, the overdue first, with who has them and whether mails arrived. */
export const listDesk =
  (world: Pick<World, "clock" | "mailRecords" | "nominations" | "registry">) =>
  async (filter: DeskFilter, cursor?: string): Promise<Page<DeskRow>> => {
    const now = world.clock.now();
    const [found, inVain] = await Promise.all([
      openOnes(world)(filter, cursor),
      world.mailRecords.inVain(now),
      // The rows ask for them again.
      world.registry.offices(dayOf(now)),
    ]);
    const rows = await rowsOf(world, found.items, inVain, now);
    return { items: rows, ...(found.next !== undefined && { next: found.next }) };
  };

/** The same, as they lie in the store. */
export const openOnes =
  ({ clock, nominations, registry }: Pick<World, "clock" | "nominations" | "registry">) =>
  async (filter: DeskFilter, cursor?: string, most?: number): Promise<Page<ListedNomination>> => {
    const now = clock.now();
    const wanted = {
      called: filter.name.trim(),
      frozen: filter.frozenOnly,
      most,
      dueBefore: filter.overdueOnly ? now : undefined,
    };
    if (!isFiltered(filter)) return nominations.open(cursor, { most });
    const holders = wanted.called === "" ? [] : await registry.holdersOfOffice(dayOf(now));
    const named = seatsNamed(filter, holders);
    return nominations.open(cursor, {
      ...wanted,
      fits: (nomination) => fitsDeskFilter(nomination, filter, now, named),
    });
  };
