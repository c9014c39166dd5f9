import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { keepListFilter } from "#functions/platform/pure/list-filter.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isSameAddress } from "#schemas/rules/registry/address.rules.ts";
import { mayBeSamePerson } from "#schemas/rules/registry/same-person.rules.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { appointPath, seatKey } from "#schemas/work/obligation.ts";
import { assertUnchanged } from "../../assert-unchanged.ts";
import { findOrBuildPerson } from "../../people/find-or-build-person.ts";
import { loadRegisteredName } from "../../people/load-registered-name.ts";
import { registryMessages } from "../../registry.messages.ts";
import { filterOpenProposals } from "../../second-approval/proposal-state.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { proposedPath } from "../../second-approval/proposed-path.rules.ts";
import { assignRoles } from "../assign-roles.ts";
import { fillBlankPhone, withPhone } from "../holder-phone.ts";
import { findRoleIneligibility, type RoleIneligibility } from "../ineligibility.rules.ts";
import { notifyNewHolder } from "../notify-new-holder.ts";
import { standInMessages } from "./stand-in.messages.ts";
import { StandInPage } from "./stand-in.page.tsx";
import {
  type Absence,
  type CoveredSeat,
  describeStandIn,
  listCoveredSeats,
  remainingAbsence,
  standInForm,
} from "./stand-in.rules.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.mode,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
  providers.taskSources,
];

type StandInDeps = DepsFrom<typeof dependencies>;

/**
 * Names a stand-in, who holds a seat beside its holder for the dates of an absence. A deciding seat needs a second
 * approval. Submitting the form twice names one stand-in.
 */
export async function nameStandIn(deps: StandInDeps, request: SignedInRequest): Promise<Reply> {
  const { pageContext, viewer, query } = request;
  const { language } = pageContext;
  const today = toLocalDate(deps.clock.now());
  const seats = listCoveredSeats(viewer.seats);
  const needsApproval = seats.some(({ role }) => isDecidingRole(role));
  const [described, proposals] = await Promise.all([
    mapInBatches(seats, (seat) => describeSeat(deps, seat, language, today)),
    needsApproval ? loadWaitingProposals(deps, viewer.person) : [],
  ]);

  // An email may ask for a stand-in for a seat that nobody holds.
  const vacant = described.find((seat) => seat.isVacant && seatKey(seat) === query.get("seat"));
  if (vacant && request.method === "GET")
    return seeOther(keepListFilter(appointPath(vacant.organisationId, vacant.role), pageContext));

  const props = {
    hasSeats: seats.length > 0,
    needsApproval,
    votes: viewer.seats.some(({ role }) => role === "cluster-voter" || role.startsWith("council-")),
    current: described.flatMap(({ standIns }) => standIns),
    proposals,
    isJustNamed: query.get("said") === "named",
  };
  return serveForm(request, {
    form: standInForm(language, described, today),
    defaults: { seat: query.get("seat") ?? undefined },
    loadKnown: () => loadRegisteredName(deps, request.form),
    render: (form) => StandInPage({ ...props, form }),
    save: async ({ seat, ...values }) => {
      const outcome = await retryOnConflict(() => appointStandIn(deps, viewer.person, seat, values));
      if (outcome === "done") return findRemedyReturn(pageContext, "standIn") ?? `${routes.standIn()}?said=named`;
      if (typeof outcome === "object")
        return findRemedyReturn(pageContext, "proposed") ?? proposedPath(viewer, outcome);

      const message = standInMessages[language].errors[outcome];
      return { errors: outcome === "term" ? { until: message } : { email: message } };
    },
  });
}

/** Loads a seat's label and its current and future stand-ins. */
async function describeSeat({ registry }: StandInDeps, seat: CoveredSeat, language: Language, today: LocalDate) {
  const [organisation, allTerms] = await Promise.all([
    registry.findOrganisation(seat.organisationId),
    registry.listSeatsByOrganisation(seat.organisationId),
  ]);
  const terms = allTerms.filter(
    ({ role, isStandIn, until = today }) => role === seat.role && isStandIn && until >= today,
  );
  const people = await registry.findPeople([...new Set(terms.map(({ personId }) => personId))]);
  const label = `${registryMessages[language].roleNames[seat.role]}, ${organisation?.name ?? ""}`;
  const standIns = terms.map(({ personId, from, until = from }) => {
    const name = people.find(({ id }) => id === personId)?.name ?? personId;
    return describeStandIn(name, label, { from, until }, language);
  });
  const isVacant = !allTerms.some((term) => term.role === seat.role && isInForce(term, today));
  return { ...seat, label, standIns, isVacant };
}

/** Loads a person's proposals of stand-ins that can still be approved, each with the days that remain. */
async function loadWaitingProposals(deps: StandInDeps, proposer: Person): Promise<Proposal[]> {
  const pending = await deps.seatChanges.listPending();
  const own = pending.filter(({ by, standsIn }) => standsIn && by.personId === proposer.id);
  const today = toLocalDate(deps.clock.now());
  return (await filterOpenProposals(deps, own)).map((proposal) => ({
    ...proposal,
    standsIn: proposal.standsIn && remainingAbsence(proposal.standsIn, today),
  }));
}

type StandInInput = Omit<Person, "id"> & Absence;
type StandInRefusal = "held" | "nobody" | "self" | "term" | RoleIneligibility["reason"];
type StandInTerm = { readonly next: Person; readonly reason: string; readonly standsIn: Absence };

async function appointStandIn(
  deps: StandInDeps,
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
  deps: StandInDeps,
  by: Person,
  { role, organisationId, actingSeat }: CoveredSeat,
  term: StandInTerm,
): Promise<"nobody" | Proposal> {
  const { from, until } = term.standsIn;
  const waiting = (await loadWaitingProposals(deps, by)).find(
    ({ seat, to, standsIn }) =>
      seatKey(seat) === seatKey({ role, organisationId }) &&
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
  deps: StandInDeps,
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

const loadHeldTerms = ({ clock, registry }: StandInDeps, { id }: Person): Promise<PersonRole[]> =>
  registry.listCurrentAndFutureSeats(id, toLocalDate(clock.now()));

const overlaps = (term: PersonRole, { from, until }: Absence): boolean =>
  term.from <= until && (term.until ?? until) >= from;

export const handler = page({
  name: "name-stand-in",
  for: "anyone-signed-in",
  run: inject(dependencies, nameStandIn),
});
