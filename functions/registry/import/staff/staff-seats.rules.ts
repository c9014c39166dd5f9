import type { CellError } from "../../../../schemas/documents/table.ts";
import type { Language, LocalDate } from "../../../../schemas/primitives.ts";
import type { ImportLine } from "../../../../schemas/registry/registry-sheet.ts";
import type { Organisation, Person, PersonRole, RoleName } from "../../../../schemas/registry/registry.ts";
import type { SeatProposal } from "../../../../schemas/registry/seat-change.ts";
import type { StaffHolder } from "../../../../schemas/registry/staff-list.ts";
import { isGuardedSeat } from "../../../../schemas/rules/registry/seat-log.rules.ts";
import { isInForce } from "../../../../schemas/values/dates.ts";
import { appointMessages } from "../../seats/appoint/appoint.messages.ts";
import { ineligibilityMessages } from "../../seats/ineligibility.messages.ts";
import { findRoleIneligibility } from "../../seats/ineligibility.rules.ts";
import { findSkipReason, isOrWasNamed } from "../outdated-holder.rules.ts";
import { staffMessages } from "./staff.messages.ts";

type Stored = {
  readonly today: LocalDate;
  readonly alliances: readonly Organisation[];
  /** All terms at the alliances, including past ones. */
  readonly terms: readonly PersonRole[];
  /** The people of these terms, and those who have one of the list's addresses. */
  readonly people: readonly Person[];
  readonly formerOwners: ReadonlyMap<string, Person>;
  readonly openProposals: readonly SeatProposal[];
  readonly needsApproval: boolean;
};

type PlannedAppointment = StaffHolder & {
  readonly organisation: Organisation;
  /** Those of `roles` that become proposals. */
  readonly proposedRoles: readonly RoleName[];
};

/** Returns the appointments that a staff list adds. It ends no term and replaces no holder. */
export function planStaffSeats(holders: readonly StaffHolder[], stored: Stored, language: Language) {
  const appointments: PlannedAppointment[] = [];
  const phones = new Map<string, string>();
  const lines: ImportLine[] = [];
  const wrong: CellError[] = [];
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
    const byOutcome = Map.groupBy(listed, (role) => classifySeat(holder, owner, role, stored));
    const line = { cell: cells.email, subject: organisation.name, person: name };
    if (listed.length === 0) lines.push({ ...line, kind: "no-seat" });
    for (const [kind, roles] of byOutcome) {
      const isGiven = kind === "appointed" || kind === "proposed";
      if (kind !== "held") lines.push({ ...line, kind, roles, ...(isGiven && { person: `${name}, ${email}` }) });
    }
    const proposedRoles = byOutcome.get("proposed") ?? [];
    const roles = [...(byOutcome.get("appointed") ?? []), ...proposedRoles];
    const appointment = { ...holder, name, organisation, roles, proposedRoles };
    const error = findError(appointment, { owner, above: appointments }, stored, language);
    if (error) wrong.push(error);
    if (roles.length > 0) appointments.push(appointment);

    if (!owner || phone === undefined || phone === owner.phone || phones.has(owner.id)) continue;
    const phoneLine = { cell: cells.phone, subject: name };
    if (owner.phone !== undefined) lines.push({ ...phoneLine, kind: "other-phone" });
    else if (roles.length > 0 || byOutcome.has("held")) {
      phones.set(owner.id, phone);
      lines.push({ ...phoneLine, kind: "corrected", fact: "phone", after: phone });
    }
  }
  return { appointments, phones, lines, wrong };
}

function listPeople({ terms, people, today }: Stored, organisationId: string, role: RoleName) {
  const own = terms.filter(
    (term) => term.role === role && term.organisationId === organisationId && term.from <= today,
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

function classifySeat(
  { organisationId, name, email }: StaffHolder,
  owner: Person | undefined,
  role: RoleName,
  stored: Stored,
): ImportLine["kind"] | "held" {
  const people = listPeople(stored, organisationId, role);
  if (people.holders.some(({ id }) => id === owner?.id)) return "held";
  const isAddressReplaced = !owner && stored.formerOwners.has(email);
  const skipReason = findSkipReason({ name, owner, isAddressReplaced }, people);
  if (skipReason !== undefined) return skipReason;
  const isAwaited = stored.openProposals.some(
    ({ seat, to }) => seat.role === role && seat.organisationId === organisationId && to.email === email,
  );
  if (isAwaited) return "awaited";
  return stored.needsApproval && isGuardedSeat({ role }) ? "proposed" : "appointed";
}

/** Finds what the appointment form would refuse once the rows above are saved. */
function findError(
  appointment: PlannedAppointment,
  { owner, above }: { readonly owner: Person | undefined; readonly above: readonly PlannedAppointment[] },
  stored: Stored,
  language: Language,
): CellError | undefined {
  const { name, email, organisationId, roles, cells } = appointment;
  const seats = stored.terms.filter((term) => term.personId === owner?.id && isInForce(term, stored.today));
  const unfit = owner && findRoleIneligibility(owner, name, seats, appointment);
  const reasons = ineligibilityMessages[language];
  if (unfit) return { cell: cells.email, found: email, right: reasons[unfit.reason](unfit.name) };
  if (!roles.includes("cluster-voter")) return undefined;
  const refuse = (right: string) => ({ cell: cells.role, found: name, right });
  const voters = above.filter((other) => other.roles.includes("cluster-voter"));
  if (voters.some((other) => other.email === email)) return refuse(reasons.votes(name));
  if (voters.some((other) => other.organisationId === organisationId))
    return refuse(staffMessages[language].errors.twoVoters);
  const { holders } = listPeople(stored, organisationId, "cluster-voter");
  return holders.length > 0 ? refuse(appointMessages[language].errors.held) : undefined;
}
