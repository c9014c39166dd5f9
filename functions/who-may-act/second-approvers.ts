import type { Deps } from "#functions/ports/deps.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { RoleName, Seat, SeatHolder } from "#schemas/registry/registry.ts";
import { isDecidingRole, isGuardedSeat } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import {
  isHeadInOwnRight,
  mayDeskApprove,
  type ProposalParties,
  rolesAskedAfterLapse,
  selectSecondApprovers,
} from "./second-approval.rules.ts";

/** Loads the people who may currently give the second approval for a proposal. For a refusal, call `findAwardRefusalApprovers`. */
export async function findSecondApprovers(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  parties: ProposalParties,
): Promise<SeatHolder[]> {
  const today = toLocalDate(clock.now());
  const [holders, guarded, proposer] = await Promise.all([
    registry.listSeatHolders(parties.seat, today),
    registry.listNonOfficerHolders(today, isGuardedSeat),
    registry.findPeople([parties.by.personId]),
  ]);
  const holdersOfRoles = (...roles: readonly RoleName[]) =>
    roles.flatMap((roleName) => guarded.filter(({ role }) => role.role === roleName));
  const accounts = [...proposer, ...guarded.map(({ person }) => person)];
  const headIds = guarded.filter(isHeadInOwnRight).map(({ person }) => person.id);

  if (parties.refuses) {
    // The chairman and the council chair approve a refusal, because they can already revoke an award.
    const unrecused = (role: RoleName) =>
      holdersOfRoles(role).filter(({ person }) => !parties.refuses?.recused.includes(person.id));
    const chairs = unrecused("council-chair");
    const isDue = parties.expires !== undefined && parties.expires <= clock.now();
    const heads = { holders: unrecused("chairman"), heads: chairs, overseers: [], afterLapse: isDue ? chairs : [] };
    return selectSecondApprovers(parties, { ...heads, accounts, headIds }, parties.at ?? clock.now());
  }

  const overseers = isDecidingRole(parties.seat.role)
    ? holdersOfRoles("administrator")
    : holdersOfRoles("administrator", "desk");
  const pool = isGuardedSeat(parties.seat)
    ? { holders, overseers, heads: holdersOfRoles(...seatRules.heads) }
    : {
        // A reviewer appoints a unit's other officers alone, so they are no second person.
        holders: holders.filter(({ person }) => person.id === parties.from),
        overseers: [...(await loadReviewers({ registry }, parties.seat, today)), ...overseers],
        heads: [],
      };
  const afterLapse = holdersOfRoles(...rolesAskedAfterLapse[parties.renewal ?? "allowed"]);

  const select = (heads: readonly SeatHolder[]) =>
    selectSecondApprovers(parties, { ...pool, heads, afterLapse, accounts, headIds }, parties.at ?? clock.now());
  const approvers = select(pool.heads);
  return approvers.length === 0 && mayDeskApprove(parties, guarded) ? select(holdersOfRoles("desk")) : approvers;
}

async function loadReviewers(
  { registry }: Pick<Deps, "registry">,
  { organisationId }: Seat,
  today: LocalDate,
): Promise<SeatHolder[]> {
  const unit = await registry.findOrganisation(organisationId);
  const alliance = unit && (await registry.findAllianceByProvince(unit.province, today));
  return alliance ? registry.listSeatHolders({ role: "reviewer", organisationId: alliance.id }, today) : [];
}
