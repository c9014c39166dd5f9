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

/** Returns the appointments that a staff list adds. It ends no term and replaces no holder. */
export function planStaffSeats(holders: readonly StaffHolder[], stored: Stored, language: Language) {
  const appointments: PlannedAppointment[] = [];
  const phones = new Map<string, string>();
  const lines: ImportLine[] = [];
  const wrong: CellError[] = [];
  // Grows with each row, which is checked as the form would check it once the rows above are saved.
  const terms = stored.terms.filter((term) => isInForce(term, stored.today));
  for (const holder of holders) {
    const { email, phone, cells } = holder;
    const organisation = stored.alliances.find(({ id }) => id === holder.organisationId);
    if (!organisation || !isInForce(organisation, stored.today)) {
      wrong.push({
        cell: cells.role,
        found: holder.name,
        right: staffMessages[language].errors.alliance,
      });
      continue;
    }
    const owner = stored.people.find((person) => person.email.toLowerCase() === email);
    const name = owner && isOrWasNamed(owner, holder.name) ? owner.name : holder.name;
    const listed = listRoles(holder, holders, stored);
    const person = owner ?? { id: email, name, email };
    const check = (roles: readonly RoleName[]) => checkAppointment(person, { name, organisation, roles }, terms);
    const { newRoles } = check(listed);
    const byOutcome = Map.groupBy(newRoles, (role) => classifySeat(holder, owner, role, stored));
    const line = { cell: cells.email, subject: organisation.name, person: name };
    if (listed.length === 0 && holder.leadsCluster) lines.push({ ...line, kind: "no-seat" });
    for (const [kind, roles] of byOutcome) {
      const isGiven = kind === "appointed" || kind === "proposed";
      const until = kind === "ending-seat" && findLastDay(stored, person, organisation, roles);
      lines.push({
        ...line,
        kind,
        roles,
        ...(isGiven && { person: `${name}, ${email}` }),
        ...(until && { after: until }),
      });
    }
    const proposedRoles = byOutcome.get("proposed") ?? [];
    const roles = [...(byOutcome.get("appointed") ?? []), ...proposedRoles];
    const appointment = { ...holder, name, owner, organisation, roles, proposedRoles };
    const { refusal } = check(roles);
    if (refusal) {
      const { field, message } = describeAppointmentRefusal(refusal, language);
      const isVoterAbove =
        field === "role" &&
        appointments.some((above) => above.organisation === organisation && above.roles.includes("cluster-voter"));
      const right = isVoterAbove ? staffMessages[language].errors.twoVoters : message;
      wrong.push({ cell: cells[field], found: field === "role" ? name : email, right });
    }
    terms.push(
      ...roles.map((role) => ({ role, organisationId: organisation.id, personId: person.id, from: stored.today })),
    );
    if (roles.length > 0) appointments.push(appointment);

    if (!owner || phone === undefined || phone === owner.phone || phones.has(owner.id)) continue;
    const phoneLine = { cell: cells.phone, subject: name };
    if (owner.phone !== undefined) lines.push({ ...phoneLine, kind: "other-phone" });
    else if (roles.length > 0 || newRoles.length < listed.length) {
      phones.set(owner.id, phone);
      lines.push({ ...phoneLine, kind: "corrected", fact: "phone", after: phone });
    }
  }
  return { appointments, phones, lines, wrong };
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

/** Says what becomes of a listed seat that the person does not hold for good. */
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
