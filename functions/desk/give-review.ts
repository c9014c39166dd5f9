import type { StageName } from "../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { LocalDate } from "../../schemas/primitives.ts";
import type { PersonRole } from "../../schemas/registry.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { actorIn } from "../platform/pure/permissions.ts";
import { recusals, recusedAt } from "../nominations/recusals.ts";
import { tellHolders, type Telling } from "../nominations/tell-today.ts";
import type { World } from "../ports/deps.ts";
import type { SeatHolder } from "../ports/registry.ts";
import { seatKey } from "./desk.rules.ts";
import { reassigned, type SeatChoice } from "./reassign/reassign.rules.ts";

/** Gives a review to another seat, whose holder is told by the mail of the day, on the condition that nothing has changed since it was read. */
export const giveReview =
  (world: Telling) =>
  async (
    nomination: Nomination,
    stage: StageRecord,
    { choice, reason }: { readonly choice: SeatChoice; readonly reason: string },
    by: PersonRole,
  ): Promise<void> => {
    const at = world.clock.now();
    const next = reassigned(nomination, stage, choice.seat, { actor: actorIn(by), at, reason });
    const recused = await recusedAt(world)(nomination, stage.stage, choice.seat);
    await world.nominations.save({
      before: nomination,
      after: next.after,
      events: [next.event],
      stage: { ...next.stage, recused },
    });
    await tellHolders(world)(choice.seat);
  };

/**
 * The seats that may take over a nomination's review: every reviewer's and the desk's that somebody
 * holds today who may judge it. Neither who has it now, nor whoever nominates or is nominated.
 */
export const reviewingSeats =
  (world: Pick<World, "clock" | "nominations" | "registry">) =>
  async (nomination: Nomination, stage: StageName): Promise<SeatChoice[]> => {
    const { registry, clock } = world;
    const { holder, ownerId, nominee } = nomination;
    const day = dayOf(clock.now());
    const reviewing = reviewersOn(registry, day);
    const [isRecused, all, bodies] = await Promise.all([
      recusals(world)(nomination, stage),
      reviewing,
      reviewing.then((found) =>
        registry.organisations(found.map(({ role }) => role.organisationId)),
      ),
    ]);
    const own = [ownerId, nominee.organisationId];
    const holders = all.filter(
      ({ person, role }) => !own.includes(role.organisationId) && !isRecused(person),
    );
    const names = new Map(bodies.map(({ id, name }) => [id, name]));
    const choices = new Map<string, SeatChoice>();
    for (const { person, role } of holders) {
      const seat = { role: role.role, organisationId: role.organisationId };
      const value = seatKey(seat);
      const known = choices.get(value);
      choices.set(value, {
        value,
        seat,
        organisation: names.get(seat.organisationId) ?? "",
        people: [...(known?.people ?? []), person.name],
      });
    }
    return [...choices.values()]
      .filter(({ value }) => holder === undefined || value !== seatKey(holder))
      .toSorted((one, two) => one.organisation.localeCompare(two.organisation, "vi"));
  };

/** Everybody who reviews on a day. */
export const reviewersOn = async (
  registry: World["registry"],
  day: LocalDate,
): Promise<SeatHolder[]> => {
  const roles = ["desk", "reviewer"] as const;
  return (await Promise.all(roles.map((role) => registry.holdersOfRole(role, day)))).flat();
};
