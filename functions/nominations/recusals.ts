import type { StageName } from "../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Person, Seat } from "../../schemas/registry.ts";
import { dayOf, inForce } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { bodiesConcerned, isRecused } from "./review/recusal.rules.ts";

/** Reads once what ties people to a nomination; the answer says of anybody whether the tie forbids to judge it. */
export const recusals =
  ({ registry, nominations, clock }: Pick<World, "clock" | "nominations" | "registry">) =>
  async (nomination: Nomination, stage: StageName): Promise<(person: Person) => boolean> => {
    const [events, ...seats] = await Promise.all([
      nominations.events(nomination.id),
      ...bodiesConcerned(nomination, stage).map(registry.seatsAt),
    ]);
    const today = dayOf(clock.now());
    const held = seats.flat().filter((seat) => inForce(seat, today));
    const ids = [
      ...held.map(({ personId }) => personId),
      ...events.flatMap(({ actor }) => (actor.kind === "person" ? [actor.personId] : [])),
    ];
    const people = await registry.people(ids);
    return (person) => isRecused({ nomination, stage, seats: held, events, people }, person);
  };

/** The holders of a seat who may not judge a nomination at a stage. */
export const recusedAt =
  (world: Pick<World, "clock" | "nominations" | "registry">) =>
  async (nomination: Nomination, stage: StageName, seat: Seat): Promise<string[]> => {
    const [holders, isOut] = await Promise.all([
      world.registry.holdersOf(seat, dayOf(world.clock.now())),
      recusals(world)(nomination, stage),
    ]);
    return holders.flatMap(({ person }) => (isOut(person) ? [person.id] : []));
  };
