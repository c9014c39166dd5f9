import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { Person, RoleName, Seat } from "../../../schemas/registry/registry.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import type { Deps } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry/registry.ts";
import {
  isInitialSetup,
  selectSecondApprovers,
  type ProposalParties,
} from "./second-approval.rules.ts";
import { isDecidingRole, isGuardedSeat } from "../../../schemas/rules/registry/seat-log.rules.ts";

/** Loads the people who may currently give the second approval for a proposal. */
export async function findSecondApprovers(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  parties: ProposalParties,
): Promise<SeatHolder[]> {
  const today = toLocalDate(clock.now());
  const [holders, officeHolders, proposer] = await Promise.all([
    registry.listSeatHolders(parties.seat, today),
    registry.listNonOfficerHolders(today),
    registry.findPeople([parties.by.personId]),
  ]);
  const guarded = officeHolders.filter(({ role }) => isGuardedSeat(role));
  const holdersOfRoles = (...roles: readonly RoleName[]) =>
    roles.flatMap((roleName) => officeHolders.filter(({ role }) => role.role === roleName));
  const pool = {
    administrators: isDecidingRole(parties.seat.role)
      ? holdersOfRoles("administrator")
      : holdersOfRoles("administrator", "desk"),
    heads: holdersOfRoles("chairman", "council-chair"),
    accounts: [...proposer, ...guarded.map(({ person }) => person)],
  };
  return selectSecondApprovers(parties, { holders, ...pool }, parties.at ?? clock.now());
}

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
