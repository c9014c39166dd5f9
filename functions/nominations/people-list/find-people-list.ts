import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PeopleList } from "#schemas/nominations/people-list.ts";
import { Id } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { findSuccessorSeat } from "../eligibility/load-lineages.ts";

/**
 * Loads a people list of the viewer's organisation, with the viewer's officer seat; otherwise throws `NotFound`. A
 * merged alliance's list belongs to its successor, like its drafts.
 */
export async function loadOwnPeopleList(
  deps: Pick<Deps, "clock" | "peopleLists" | "registry">,
  viewer: Viewer,
  id: string | undefined,
): Promise<{ readonly list: PeopleList; readonly seat: PersonRole }> {
  const parsedId = Id.safeParse(id);
  const list = parsedId.success ? await deps.peopleLists.find(parsedId.data) : undefined;
  const seat =
    list &&
    (findViewerSeat(viewer, ["officer"], list.ownerId) ??
      (await findSuccessorSeat(
        deps,
        viewer.seats.filter(({ role }) => role === "officer"),
        list.ownerId,
      )));
  if (!list || !seat)
    throw new NotFound(`People list ${parsedId.data ?? "(invalid id)"} was not found for this viewer`);
  return { list: { ...list, ownerId: seat.organisationId }, seat };
}
