import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { Person, RoleName, Seat } from "../../../schemas/registry/registry.ts";
import { seatRules } from "../../../schemas/catalogue/seat-rules.ts";
import type { SeatEvent } from "../../../schemas/registry/seat-change.ts";
import { addSeconds, toLocalDate } from "../../../schemas/values/dates.ts";
import type { Deps } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry/registry.ts";
import {
  addressChangesAsTerms,
  isInitialSetup,
  selectSecondApprovers,
  type ProposalParties,
} from "./second-approval.rules.ts";
import { isDecidingRole, isGuardedSeat } from "../../../schemas/rules/registry/seat-log.rules.ts";

const recentLogEntryCount = 200;

/** The cooling-off period, and as long again for a proposal to precede its approval. */
const relevantLogSeconds = 2 * seatRules.coolingOffDays * 86_400;

/** Loads the people who may currently give the second approval for a proposal. */
export async function findSecondApprovers(
  { registry, clock, seatChanges }: Pick<Deps, "clock" | "registry" | "seatChanges">,
  parties: ProposalParties,
): Promise<SeatHolder[]> {
  const today = toLocalDate(clock.now());
  const [holders, officeHolders, log] = await Promise.all([
    registry.listSeatHolders(parties.seat, today),
    registry.listNonOfficerHolders(today),
    loadRelevantLog({ clock, seatChanges }),
  ]);
  const guarded = officeHolders.filter(({ role }) => isGuardedSeat(role));
  const holdersOfRoles = (...roles: readonly RoleName[]) =>
    roles.flatMap((roleName) => officeHolders.filter(({ role }) => role.role === roleName));
  const pool = {
    administrators: isDecidingRole(parties.seat.role)
      ? holdersOfRoles("administrator")
      : holdersOfRoles("administrator", "desk"),
    heads: holdersOfRoles("chairman", "council-chair"),
    guarded: [...guarded, ...addressChangesAsTerms(guarded, log)],
  };
  return selectSecondApprovers(parties, { holders, ...pool }, today);
}

const loadRelevantLog = async ({
  clock,
  seatChanges,
}: Pick<Deps, "clock" | "seatChanges">): Promise<readonly SeatEvent[]> => {
  const recent = await seatChanges.listEvents(recentLogEntryCount);
  const since = addSeconds(clock.now(), -relevantLogSeconds);
  const isComplete = recent.length < recentLogEntryCount || recent.some(({ at }) => at < since);
  return isComplete ? recent : seatChanges.listEvents();
};

/**
 * Returns whether assigning or handing over a seat, or changing its holder's address, needs a
 * second approval: true for decision-making and voting seats, except during initial setup.
 */
export async function needsSecondApproval(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  seat: Pick<Seat, "role">,
  by: Pick<Person, "id">,
): Promise<boolean> {
  if (!isGuardedSeat(seat)) return false;
  const allTerms = await registry.listSeatsByOrganisation(nationalAllianceId);
  const deciding = allTerms.filter((seat) => isDecidingRole(seat.role));
  return !isInitialSetup(deciding, by.id, toLocalDate(clock.now()));
}
