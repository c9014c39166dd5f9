import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { deskSeat, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { ListNominationsPage } from "./list-nominations.page.tsx";
import { awaitedNominations, ownNominations } from "./own-nominations.ts";
import { ownRegistrations } from "./own-registrations.ts";
import { workOrder } from "./work-order.rules.ts";

const dependencies = [providers.clock, providers.nominations, providers.registry];

/** Mine, what needs me first; for a reviewer, what waits for the province. */
export const listNominations =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ viewer, frame, query }: SignedInVisit): Promise<Reply> => {
    const officer = seatOf(viewer, ["officer"]) !== undefined;
    const reviewer = seatOf(viewer, ["reviewer"]) !== undefined;
    const cursor = query.get("after") ?? undefined;
    const ownIds = viewer.seats
      .filter(({ role }) => role === "officer")
      .map(({ organisationId }) => organisationId);
    const [written, mine, waiting, seasons, registrations] = await Promise.all([
      world.nominations.writtenBy(viewer.person.id),
      officer ? ownNominations(world)(viewer, cursor) : undefined,
      reviewer && cursor === undefined ? awaitedNominations(world)(viewer) : undefined,
      world.registry.seasons(),
      ownRegistrations(world)(ownIds),
    ]);
    if (!officer && !reviewer && written.length === 0) {
      if (deskSeat(viewer)) return seeOther("/desk");
      throw new Forbidden("nominations");
    }
    const others = [...written, ...(mine?.items ?? []), ...(waiting?.items ?? [])].flatMap(
      ({ ownerId, holder }) => (holder ? [ownerId, holder.organisationId] : [ownerId]),
    );
    const organisations = await world.registry.organisations([...ownIds, ...others]);
    return show(
      ListNominationsPage({
        frame,
        mine: mine && workOrder(mine.items),
        waiting: waiting?.items,
        written,
        seasons,
        registrations,
        organisations,
        own: organisations.filter(({ id }) => ownIds.includes(id)),
        older: mine?.next,
        later: cursor !== undefined,
      }),
    );
  };

export const handler = page({
  name: "list-nominations",
  for: "signed-in",
  run: inject(dependencies, listNominations),
});
