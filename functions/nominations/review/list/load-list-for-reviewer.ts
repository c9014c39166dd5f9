import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PeopleList } from "#schemas/nominations/people-list.ts";
import { Id } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { nominationIdForRow } from "../../people-list/people-list.rules.ts";
import { loadReviewingSeats } from "../../stages/pending-work.ts";

type ListForReviewer = {
  readonly list: PeopleList;
  readonly all: readonly Nomination[];
  /** The reviewer's current reviewing seats. */
  readonly seats: readonly PersonRole[];
};

/**
 * Loads a people list for the desk, or for a reviewer who holds one of its nominations or reviews for its province;
 * otherwise throws `NotFound`.
 */
export async function loadListForReviewer(
  deps: Pick<Deps, "clock" | "hasher" | "nominations" | "peopleLists" | "registry">,
  { personId }: Link,
  listId: string | undefined,
): Promise<ListForReviewer> {
  const id = Id.safeParse(listId);
  const [list, seats] = await Promise.all([
    id.success ? deps.peopleLists.find(id.data) : undefined,
    loadReviewingSeats(deps, personId),
  ]);
  if (!list) throw new NotFound(`People list ${id.data ?? "(invalid id)"} was not found`);
  const people = await deps.peopleLists.listPeople(list.id);
  const all = await deps.nominations.findMany(people.map((item) => nominationIdForRow(deps.hasher, list, item)));
  const hasAccess = all.some(
    (item) => isHeldBy(seats, item) || seats.some(({ organisationId }) => organisationId === item.allianceId),
  );
  if (!hasAccess && !seats.some(({ role }) => role === "desk"))
    throw new NotFound(`Reviewer ${personId} has no access to people list ${list.id}`);
  return { list, all, seats };
}

export const isHeldBy = (seats: readonly PersonRole[], { holder }: Nomination): boolean =>
  seats.some(({ role, organisationId }) => role === holder?.role && organisationId === holder.organisationId);
