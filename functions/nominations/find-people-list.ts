import type { PeopleList } from "../../schemas/people-list.ts";
import { Id } from "../../schemas/primitives.ts";
import type { PersonRole } from "../../schemas/registry.ts";
import { NotFound } from "../platform/pure/errors.ts";
import type { Viewer } from "../platform/pure/page-context.ts";
import { seatOf } from "../platform/pure/permissions.ts";
import type { World } from "../ports/deps.ts";

/** A list of people that the viewer's organisation nominates, with the seat by which; for others there is none. */
export const findPeopleList =
  ({ peopleLists }: Pick<World, "peopleLists">) =>
  async (
    viewer: Viewer,
    id: string | undefined,
  ): Promise<{ readonly list: PeopleList; readonly seat: PersonRole }> => {
    const known = Id.safeParse(id);
    const list = known.success ? await peopleLists.find(known.data) : undefined;
    const seat = list && seatOf(viewer, ["officer"], list.ownerId);
    if (!list || !seat) throw new NotFound("list");
    return { list, seat };
  };
