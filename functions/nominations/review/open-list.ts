import type { Link } from "../../../schemas/link.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { PeopleList } from "../../../schemas/people-list.ts";
import { Id } from "../../../schemas/primitives.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { World } from "../../ports/deps.ts";
import { nominationOf } from "../by-sheet/people-list.rules.ts";
import { reviewingSeats } from "../waits-for.ts";

/** A list of people as a reviewer may see it. */
type OpenedList = {
  readonly list: PeopleList;
  readonly all: readonly Nomination[];
  /** Those by which its reader reviews. */
  readonly seats: readonly PersonRole[];
};

/** A list of people, for whoever reviews somebody on it or looks after the province; `NotFound` for all others. */
export const openList =
  (world: Pick<World, "clock" | "digester" | "nominations" | "peopleLists" | "registry">) =>
  async ({ personId }: Link, listId: string | undefined): Promise<OpenedList> => {
    const id = Id.safeParse(listId);
    const [list, seats] = await Promise.all([
      id.success ? world.peopleLists.find(id.data) : undefined,
      reviewingSeats(world)(personId),
    ]);
    if (!list) throw new NotFound("list");
    const people = await world.peopleLists.people(list.id);
    const all = await world.nominations.findMany(
      people.map((one) => nominationOf(world.digester, list, one)),
    );
    const may = all.some(
      (one) =>
        isHeldBy(seats, one) ||
        seats.some(({ organisationId }) => organisationId === one.allianceId),
    );
    if (!may && !seats.some(({ role }) => role === "desk")) throw new NotFound("list");
    return { list, all, seats };
  };

/** Whether a nomination waits at one of these seats. */
export const isHeldBy = (seats: readonly PersonRole[], { holder }: Nomination): boolean =>
  seats.some(
    ({ role, organisationId }) => role === holder?.role && organisationId === holder.organisationId,
  );
