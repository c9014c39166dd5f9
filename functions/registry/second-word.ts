import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import type { Person, RoleName, Seat } from "../../schemas/registry.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import type { SeatHolder } from "../ports/registry.ts";
import { isSettingUp, mayAgree, type Proposing } from "./second-word.rules.ts";
import { decides, isGuarded } from "../../schemas/rules/seat-log.rules.ts";

/** Who may agree today that a seat changes hands which decides or votes. */
export const secondVoices =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async (proposing: Proposing): Promise<SeatHolder[]> => {
    const today = dayOf(clock.now());
    const [holders, office] = await Promise.all([
      registry.holdersOf(proposing.seat, today),
      registry.holdersOfOffice(today),
    ]);
    const holding = (...roles: readonly RoleName[]) =>
      roles.flatMap((wanted) => office.filter(({ role }) => role.role === wanted));
    const voices = {
      administrators: decides(proposing.seat.role)
        ? holding("administrator")
        : holding("administrator", "desk"),
      heads: holding("chairman", "council-chair"),
      guarded: office.filter(({ role }) => isGuarded(role)),
    };
    return mayAgree(proposing, { holders, ...voices }, today);
  };

/**
 * Whether a seat is given, passed on or reached at another address only by the word of a second person: it
 * decides or votes, and the system is not just being set up.
 */
export const needsSecondWord =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async (seat: Pick<Seat, "role">, by: Pick<Person, "id">): Promise<boolean> => {
    if (!isGuarded(seat)) return false;
    const ever = await registry.seatsAt(nationalAllianceId);
    const deciding = ever.filter((seat) => decides(seat.role));
    return !isSettingUp(deciding, by.id, dayOf(clock.now()));
  };
