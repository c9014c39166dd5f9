import type { PeopleList } from "../../../schemas/nominations/people-list.ts";
import { Id } from "../../../schemas/primitives.ts";
import type { PersonRole } from "../../../schemas/registry/registry.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { findViewerSeat } from "../../platform/pure/permissions.ts";
import type { Deps } from "../../ports/deps.ts";

/**
 * Loads a people list of the viewer's organisation, with the viewer's officer seat; otherwise
 * throws `NotFound`.
 */
export async function loadOwnPeopleList(
  { peopleLists }: Pick<Deps, "peopleLists">,
  viewer: Viewer,
  id: string | undefined,
): Promise<{ readonly list: PeopleList; readonly seat: PersonRole }> {
  const parsedId = Id.safeParse(id);
  const list = parsedId.success ? await peopleLists.find(parsedId.data) : undefined;
  const seat = list && findViewerSeat(viewer, ["officer"], list.ownerId);
  if (!list || !seat)
    throw new NotFound(
      `People list ${parsedId.data ?? "(invalid id)"} was not found for this viewer`,
    );
  return { list, seat };
}
