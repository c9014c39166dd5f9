import type { SeatEvent } from "../../../schemas/seat-change.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { reportSeat } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { seatsInLog } from "../../../schemas/rules/seat-log.rules.ts";
import { SeatLogPage } from "./seat-log.page.tsx";

/** So many are shown; the chain keeps them all. */
const most = 200;

const dependencies = [providers.registry, providers.seatChanges];

/** The log of roles, for everybody who holds one that decides. */
export const showSeatLog =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer }: SignedInVisit): Promise<Reply> => {
    if (!reportSeat(viewer)) throw new Forbidden("seat log");
    const [all, end] = await Promise.all([world.seatChanges.log(most), world.seatChanges.end()]);
    const events = all.toReversed();
    return show(SeatLogPage({ frame, events, end, names: await namesIn(world, events) }));
  };

const namesIn = async (
  { registry }: Pick<World, "registry">,
  events: readonly SeatEvent[],
): Promise<ReadonlyMap<string, string>> => {
  const actors = events.flatMap(({ actor }) => (actor.kind === "person" ? [actor.personId] : []));
  const holders = seatsInLog(events).map(({ personId }) => personId);
  const [people, bodies] = await Promise.all([
    registry.people([...actors, ...holders]),
    registry.organisations(events.flatMap(({ facts }) => facts["organisation"] ?? [])),
  ]);
  return new Map([...people, ...bodies].map(({ id, name }) => [id, name]));
};

export const handler = page({
  name: "show-seat-log",
  for: "signed-in",
  run: inject(dependencies, showSeatLog),
});
