import type { CellError } from "#schemas/documents/table.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { ImportLine } from "#schemas/registry/registry-sheet.ts";
import type { Organisation, Person, PersonRole, RoleName } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import type { StaffHolder } from "#schemas/registry/staff-list.ts";
import { isGuardedSeat } from "#schemas/rules/registry/seat-log.rules.ts";
import { formatShortDate, isInForce } from "#schemas/values/dates.ts";
import { checkAppointment, describeAppointmentRefusal } from "../../seats/appoint/appoint.rules.ts";
import { findSkipReason, isOrWasNamed } from "../outdated-holder.rules.ts";
import { staffMessages } from "./staff.messages.ts";

export type Stored = {
  readonly today: LocalDate;
  readonly alliances: readonly Organisation[];
  /** All terms at the alliances, including past ones. */
  readonly terms: readonly PersonRole[];
  /** The people of these terms, and those who have one of the list's addresses. */
  readonly people: readonly Person[];
  readonly formerOwners: ReadonlyMap<string, Person>;
  readonly openProposals: readonly Proposal[];
  readonly needsApproval: boolean;
};

export type PlannedAppointment = StaffHolder & {
  readonly organisation: Organisation;
  /** Undefined for somebody who is not in the registry yet. */
  readonly owner: Person | undefined;
  /** Those of `roles` that become proposals. */
  readonly proposedRoles: readonly RoleName[];
};

type ListedSeats = {
  readonly holder: StaffHolder;
  readonly organisation: Organisation;
  readonly roles: readonly RoleName[];
};

type SeatPlan = {
  readonly appointments: PlannedAppointment[];
  /** New phone numbers, by person id. */
  readonly phones: Map<string, string>;
  readonly lines: ImportLine[];
  readonly wrong: CellError[];
};

/** Returns the appointments that a staff list adds. It ends no term and replaces no holder. */
export function planStaffSeats(holders: readonly StaffHolder[], stored: Stored, language: Language): SeatPlan {
  const plan: SeatPlan = { appointments: [], phones: new Map(), lines: [], wrong: [] };
  const termsInForce = stored.terms.filter((term) => isInForce(term, stored.today));

  for (const holder of holders) {
    const organisation = stored.alliances.find(({ id }) => id === holder.organisationId);
    if (!organisation || !isInForce(organisation, stored.today)) {
      plan.wrong.push({ cell: holder.cells.role, found: holder.name, right: staffMessages[language].errors.alliance });
      continue;
    }

    const listed = { holder, organisation, roles: listRoles(holder, holders, stored) };
    const { appointment, lines, refusal, newTerms, hasSeat } = planHolder(listed, termsInForce, stored);
    plan.lines.push(...lines);
    if (refusal) plan.wrong.push(describeRefusal(refusal, appointment, plan.appointments, language));
    if (appointment.roles.length > 0) plan.appointments.push(appointment);
    addPhone(plan, appointment, hasSeat);

    // Each row is checked as the form would check it once the rows above are saved.
    termsInForce.push(...newTerms);
  }
  return plan;
}

/** Decides which of a person's listed seats are given or proposed, and whether the form would refuse them. */
function planHolder(
  { holder, organisation, roles: listedRoles }: ListedSeats,
  terms: readonly PersonRole[],
  stored: Stored,
) {
  const { owner, name, person } = identifyHolder(holder, stored);
  const { newRoles } = checkAppointment(person, { name, organisation, roles: listedRoles }, terms);
  const byOutcome = Map.groupBy(newRoles, (role) => classifySeat(holder, owner, role, stored));
  const proposedRoles = byOutcome.get("proposed") ?? [];
  const roles = [...(byOutcome.get("appointed") ?? []), ...proposedRoles];
  const appointment = { ...holder, name, owner, organisation, roles, proposedRoles };

  const leadsWithoutSeat = listedRoles.length === 0 && holder.leadsCluster;
  const lines: ImportLine[] = leadsWithoutSeat
    ? [{ ...startLine(appointment), kind: "no-seat" }]
    : describeOutcomes(appointment, person, byOutcome, stored);

  const holdsListedSeat = newRoles.length < listedRoles.length;
  return {
    appointment,
    lines,
    refusal: checkAppointment(person, { name, organisation, roles }, terms).refusal,
    newTerms: roles.map((role) => ({ role, organisationId: organisation.id, personId: person.id, from: stored.today })),
    hasSeat: roles.length > 0 || holdsListedSeat,
  };
}

/** Somebody who is not in the registry yet has their address as a provisional id. */
function identifyHolder({ name: listedName, email }: StaffHolder, { people }: Stored) {
  const owner = people.find((person) => person.email.toLowerCase() === email);
  const name = owner && isOrWasNamed(owner, listedName) ? owner.name : listedName;
  return { owner, name, person: owner ?? { id: email, name, email } };
}

function startLine({ cells, organisation, name }: PlannedAppointment) {
  return { cell: cells.email, subject: organisation.name, person: name };
}

function describeOutcomes(
  appointment: PlannedAppointment,
  person: Person,
  rolesByOutcome: ReadonlyMap<ImportLine["kind"], RoleName[]>,
  stored: Stored,
): ImportLine[] {
  const { name, email, organisation } = appointment;
  return [...rolesByOutcome].map(([kind, roles]) => {
    const isGiven = kind === "appointed" || kind === "proposed";
    const lastDay = kind === "ending-seat" && findLastDay(stored, person, organisation, roles);
    return {
      ...startLine(appointment),
      kind,
      roles,
      ...(isGiven && { person: `${name}, ${email}` }),
      ...(lastDay && { after: lastDay }),
    };
  });
}

function describeRefusal(
  refusal: Parameters<typeof describeAppointmentRefusal>[0],
  { cells, name, email, organisation }: PlannedAppointment,
  plannedAbove: readonly PlannedAppointment[],
  language: Language,
): CellError {
  const { field, message } = describeAppointmentRefusal(refusal, language);
  if (field !== "role") return { cell: cells[field], found: email, right: message };

  const hasVoterAbove = plannedAbove.some(
    (above) => above.organisation === organisation && above.roles.includes("cluster-voter"),
  );
  return { cell: cells.role, found: name, right: hasVoterAbove ? staffMessages[language].errors.twoVoters : message };
}

/** A list fills in the missing phone number of a seat's holder, but never replaces one. */
function addPhone(
  { phones, lines }: SeatPlan,
  { owner, phone, cells, name }: PlannedAppointment,
  hasSeat: boolean,
): void {
  if (!owner || phone === undefined || phone === owner.phone || phones.has(owner.id)) return;

  const line = { cell: cells.phone, subject: name };
  if (owner.phone !== undefined) lines.push({ ...line, kind: "other-phone" });
  else if (hasSeat) {
    phones.set(owner.id, phone);
    lines.push({ ...line, kind: "corrected", fact: "phone", after: phone });
  }
}

function findLastDay({ terms }: Stored, person: Person, { id }: Organisation, roles: readonly RoleName[]): string {
  const own = terms.filter((term) => term.personId === person.id && term.organisationId === id);
  const days = own.flatMap(({ role, until }) => (roles.includes(role) ? (until ?? []) : []));
  return days.toSorted().slice(-1).map(formatShortDate).join();
}

/** Leaves out stand-ins, who neither have the seat nor have left it. */
function listPeople({ terms, people, today }: Stored, organisationId: string, role: RoleName) {
  const own = terms.filter(
    (term) => term.role === role && term.organisationId === organisationId && term.from <= today && !term.isStandIn,
  );
  const select = (isCurrent: boolean) =>
    people.filter(({ id }) => own.some((term) => term.personId === id && isInForce(term, today) === isCurrent));
  return { holders: select(true), formerHolders: select(false) };
}

/** A leading alliance acts through its voter, so "Cụm trưởng" fills that seat if nobody else does. */
function listRoles(holder: StaffHolder, holders: readonly StaffHolder[], stored: Stored): readonly RoleName[] {
  const { organisationId, roles } = holder;
  const colleagues = holders.filter((other) => other.organisationId === organisationId);
  const isVoter =
    colleagues.find(({ leadsCluster }) => leadsCluster) === holder &&
    !colleagues.some((other) => other.roles.includes("cluster-voter")) &&
    listPeople(stored, organisationId, "cluster-voter").holders.every(
      ({ email }) => email.toLowerCase() === holder.email,
    );
  return isVoter ? [...roles, "cluster-voter"] : roles;
}

/** Says what becomes of a listed seat that the person does not hold, or holds only until a set day. */
function classifySeat(
  { organisationId, name, email }: StaffHolder,
  owner: Person | undefined,
  role: RoleName,
  stored: Stored,
): ImportLine["kind"] {
  const people = listPeople(stored, organisationId, role);
  if (people.holders.some(({ id }) => id === owner?.id)) return "ending-seat";
  const isAddressReplaced = !owner && stored.formerOwners.has(email);
  const skipReason = findSkipReason({ name, owner, isAddressReplaced }, people);
  if (skipReason !== undefined) return skipReason;
  const isAwaited = stored.openProposals.some(
    ({ seat, to }) => seat.role === role && seat.organisationId === organisationId && to.email === email,
  );
  if (isAwaited) return "awaited";
  return stored.needsApproval && isGuardedSeat({ role }) ? "proposed" : "appointed";
}
