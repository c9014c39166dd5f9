import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { filterOpenProposals } from "../../second-approval/proposal-state.ts";
import { type AdministratorEnding, leavesNoAdministrator } from "../last-administrator.rules.ts";

/**
 * Returns whether ending an administrator's seat would leave any day without an administrator, counting endings that
 * await approval.
 */
export async function endsLastAdministrator(
  deps: Pick<Deps, "clock" | "registry" | "seatChanges">,
  ending: AdministratorEnding,
): Promise<boolean> {
  const [seats, unanswered] = await Promise.all([
    deps.registry.listSeatsByOrganisation(nationalAllianceId),
    deps.seatChanges.listPending(),
  ]);
  const open = await filterOpenProposals(
    deps,
    unanswered.filter(({ seat }) => seat.role === "administrator"),
  );
  const pending = open.flatMap(({ from, ends }) =>
    from === undefined || ends === undefined ? [] : [{ personId: from, until: ends }],
  );
  return leavesNoAdministrator(seats, ending, pending, toLocalDate(deps.clock.now()));
}
