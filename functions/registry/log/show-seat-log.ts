import type { SeatEvent } from "../../../schemas/registry/seat-change.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { htmlReply, type Reply } from "../../platform/reply.ts";
import type { Deps } from "../../ports/deps.ts";
import { seatsInLog } from "../../../schemas/rules/registry/seat-log.rules.ts";
import { SeatLogPage } from "./seat-log.page.tsx";

const eventsPerPage = 200;

const dependencies = [providers.registry, providers.seatChanges];

/** Shows the log of role changes to holders of decision-making roles. */
export async function showSeatLog(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query }: SignedInRequest,
): Promise<Reply> {
  const [{ items: events, next }, end] = await Promise.all([
    deps.seatChanges.listEventPage(eventsPerPage, query.get("after") ?? undefined),
    deps.seatChanges.getLogHead(),
  ]);
  return htmlReply(
    SeatLogPage({ pageContext, events, next, end, names: await loadNames(deps, events) }),
  );
}

const loadNames = async (
  { registry }: Pick<Deps, "registry">,
  events: readonly SeatEvent[],
): Promise<ReadonlyMap<string, string>> => {
  const actors = events.flatMap(({ actor }) => (actor.kind === "person" ? [actor.personId] : []));
  const holders = seatsInLog(events).map(({ personId }) => personId);
  const [people, organisations] = await Promise.all([
    registry.findPeople([...actors, ...holders]),
    registry.findOrganisations(events.flatMap(({ facts }) => facts["organisation"] ?? [])),
  ]);
  return new Map([...people, ...organisations].map(({ id, name }) => [id, name]));
};

export const handler = page({
  name: "show-seat-log",
  for: audiences.reportReaders,
  run: inject(dependencies, showSeatLog),
});
