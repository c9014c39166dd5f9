import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { isSameAddress } from "#schemas/rules/registry/address.rules.ts";
import { mayBeSamePerson } from "#schemas/rules/registry/same-person.rules.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { assertUnchanged } from "../../assert-unchanged.ts";
import { findOrBuildPerson } from "../../people/find-or-build-person.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { assignRoles } from "../assign-roles.ts";
import { fillBlankPhone, withPhone } from "../holder-phone.ts";
import { findRoleIneligibility, type RoleIneligibility } from "../ineligibility.rules.ts";
import { notifyNewHolder } from "../notify-new-holder.ts";
import { loadWaitingProposals } from "./load-stand-ins.ts";
import { standInMessages } from "./stand-in.messages.ts";
import type { Absence, CoveredSeat } from "./stand-in.rules.ts";

type AppointDeps = Parameters<typeof notifyNewHolder>[0] &
  Parameters<typeof proposeChange>[0] &
  Parameters<typeof loadWaitingProposals>[0];

type StandInInput = Omit<Person, "id"> & Absence;
type StandInRefusal = "held" | "nobody" | "self" | "term" | RoleIneligibility["reason"];
type StandInTerm = { readonly next: Person; readonly reason: string; readonly standsIn: Absence };

/** Returns the proposal if the seat needs a second approval, or else "done" or why not. */
export async function appointStandIn(
  deps: AppointDeps,
  by: Person,
  seat: CoveredSeat,
  { name, email, phone, from, until }: StandInInput,
): Promise<"done" | Proposal | StandInRefusal> {
  const { role, organisationId } = seat;
  const outlastsOwnTerm = seat.until !== undefined && until > seat.until;
  if (outlastsOwnTerm) return "term";

  const next = withPhone(await findOrBuildPerson(deps, { name, email }), phone);
  if (mayBeSamePerson(by, next)) return "self";

  const [organisation, held] = await Promise.all([
    deps.registry.findOrganisation(organisationId),
    loadHeldTerms(deps, next),
  ]);
  if (!organisation) throw new NotFound(`Organisation ${organisationId} was not found`);
  const ineligibility = findRoleIneligibility(next, name, held, { organisation, roles: [role] });
  if (ineligibility) return ineligibility.reason;

  const standsIn = { from, until };
  const overlap = held.find((term) => seatKey(term) === seatKey(seat) && overlaps(term, standsIn));
  const isResubmitted = overlap?.from === from && overlap.until === until;
  if (isResubmitted) return "done";
  if (overlap) return "held";

  await fillBlankPhone(deps, next, phone);

  const term = { next, reason: standInMessages.vi.reason, standsIn };
  if (isDecidingRole(role)) return proposeStandIn(deps, by, seat, term);
  await assignStandIn(deps, by, seat, term, held);
  return "done";
}

/** The same person for the same days leads to the proposal that already waits. A corrected name does not. */
async function proposeStandIn(
  deps: AppointDeps,
  by: Person,
  { role, organisationId, actingSeat }: CoveredSeat,
  term: StandInTerm,
): Promise<"nobody" | Proposal> {
  const { from, until } = term.standsIn;
  const waiting = (await loadWaitingProposals(deps, [{ role, organisationId }])).find(
    ({ by: proposer, to, standsIn }) =>
      proposer.personId === by.id &&
      isSameAddress(to.email, term.next.email) &&
      to.name === term.next.name &&
      standsIn?.from === from &&
      standsIn.until === until,
  );
  if (waiting) return waiting;

  const proposed = await proposeChange(deps, {
    ...term,
    phone: term.next.phone,
    by: { person: by, seat: actingSeat },
    seat: { role, organisationId },
    signsAs: role === "chairman" ? "deputy" : undefined,
    formVersion: toLocalDate(deps.clock.now()),
  });
  return proposed.outcome === "proposed" ? proposed.proposal : "nobody";
}

/** Saves the term, unless the stand-in's other terms have changed since they were checked. */
async function assignStandIn(
  deps: AppointDeps,
  by: Person,
  { role, organisationId, actingSeat }: CoveredSeat,
  term: StandInTerm,
  checkedTerms: PersonRole[],
): Promise<void> {
  await assignRoles(deps, {
    ...term,
    organisationId,
    roles: [role],
    actor: actorFromSeat(actingSeat),
    givenBy: [by.id],
    precondition: assertUnchanged(checkedTerms, () => loadHeldTerms(deps, term.next)),
  });
  await notifyNewHolder(deps, organisationId, [role], term.next);
}

const loadHeldTerms = ({ clock, registry }: AppointDeps, { id }: Person): Promise<PersonRole[]> =>
  registry.listCurrentAndFutureSeats(id, toLocalDate(clock.now()));

const overlaps = (term: PersonRole, { from, until }: Absence): boolean =>
  term.from <= until && (term.until ?? until) >= from;
