import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import type { World } from "../../ports/deps.ts";
import { type Ending, leavesNoAdministrator } from "../last-administrator.rules.ts";
import { filterOpenProposals } from "../proposal-state.ts";

/** Whether ending an administrator's seat leaves a day without one, counting the endings that await approval. */
export const endsLastAdministrator = async (
  deps: Pick<World, "clock" | "registry" | "seatChanges">,
  ending: Ending,
): Promise<boolean> => {
  const [seats, unanswered] = await Promise.all([
    deps.registry.seatsAt(nationalAllianceId),
    deps.seatChanges.waiting(),
  ]);
  const open = await filterOpenProposals(
    deps,
    unanswered.filter(({ seat }) => seat.role === "administrator"),
  );
  const pending = open.flatMap(({ from, ends }) =>
    from === undefined || ends === undefined ? [] : [{ personId: from, until: ends }],
  );
  return leavesNoAdministrator(seats, ending, pending, dayOf(deps.clock.now()));
};
