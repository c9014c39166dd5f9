import type { ImportLine } from "#schemas/registry/registry-sheet.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import type { StaffHolder } from "#schemas/registry/staff-list.ts";
import { formatShortDate, isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { normalisePersonName } from "#schemas/values/normalise-text.ts";
import type { PlannedAppointment, Stored } from "./staff-seats.rules.ts";

type Facts = {
  readonly holders: readonly StaffHolder[];
  readonly appointments: readonly PlannedAppointment[];
  readonly stored: Stored;
  /** Oldest first. */
  readonly refusals: readonly Proposal[];
};

/** Lists what the sender should know about the sheet's people. None of it stops the sheet. */
export const listStaffNotices = (facts: Facts): ImportLine[] => [
  ...listJobTitles(facts),
  ...listRefusals(facts),
  ...listNamesakes(facts),
  ...listKeptSeats(facts),
  ...listOmittedMembers(facts),
  ...listNewPeople(facts.appointments).flatMap(({ listedName: before, name: after, cells }): ImportLine[] =>
    before === undefined
      ? []
      : [{ kind: "dropped-title", cell: cells.name ?? cells.email, subject: after, fact: "name", before, after }],
  ),
];

/** Returns the new people whose dropped "Ông" may be their surname, under the name that keeps it. */
export const listPossibleSurnames = (
  appointments: readonly PlannedAppointment[],
): { readonly email: string; readonly name: string }[] =>
  listNewPeople(appointments).flatMap(({ email, name, listedName = "" }) => {
    const surname = /(?:^|[\s.])(ông) $/iu.exec(listedName.slice(0, -name.length))?.[1];
    return surname === undefined ? [] : [{ email, name: `${surname} ${name}` }];
  });

const onePerPerson = <Row extends StaffHolder>(rows: readonly Row[]): Row[] =>
  [...Map.groupBy(rows, ({ email }) => email).values()].flatMap((own) => own.slice(0, 1));

const listNewPeople = (appointments: readonly PlannedAppointment[]): PlannedAppointment[] =>
  onePerPerson(appointments).filter(({ owner }) => !owner);

const nameAlliance = ({ alliances }: Stored, organisationId: string): string =>
  alliances.find(({ id }) => id === organisationId)?.name ?? organisationId;

const listJobTitles = ({ holders, stored }: Facts): ImportLine[] =>
  holders.flatMap(({ jobTitle, name, organisationId, cells }): ImportLine[] => {
    const subject = nameAlliance(stored, organisationId);
    return jobTitle === undefined
      ? []
      : [{ kind: "job-title", cell: cells.role, subject, person: `${name}: ${jobTitle}` }];
  });

const listRefusals = ({ appointments, refusals }: Facts): ImportLine[] =>
  appointments.flatMap(({ proposedRoles, organisation, name, email, cells }) =>
    proposedRoles.flatMap((role): ImportLine[] => {
      const { answer } =
        refusals.findLast(
          ({ seat, to }) => seat.role === role && seat.organisationId === organisation.id && to.email === email,
        ) ?? {};
      if (!answer) return [];
      const after = `${answer.by.name}, ${formatShortDate(toLocalDate(answer.at))}`;
      return [{ kind: "refused", cell: cells.role, subject: organisation.name, person: name, roles: [role], after }];
    }),
  );

/** Compares those who get a seat with the rest of the sheet, and with everybody who has or awaits a seat. */
function listNamesakes({ appointments, holders, stored }: Facts): ImportLine[] {
  const { people, terms, today, openProposals } = stored;
  const seatedIds = new Set(terms.filter((term) => isInForce(term, today)).map(({ personId }) => personId));
  const byName = Map.groupBy(
    [...holders, ...people.filter(({ id }) => seatedIds.has(id)), ...openProposals.map(({ to }) => to)],
    ({ name }) => normalisePersonName(name),
  );
  return onePerPerson(appointments).flatMap(({ name, email, cells }): ImportLine[] => {
    const others = (byName.get(normalisePersonName(name)) ?? []).map((other) => other.email.toLowerCase());
    const emails = [...new Set([email, ...others])];
    return emails.length > 1 ? [{ kind: "namesake", cell: cells.email, subject: name, person: emails.join("; ") }] : [];
  });
}

function listKeptSeats({ holders, stored }: Facts): ImportLine[] {
  const { people, terms, today } = stored;
  return onePerPerson(holders).flatMap(({ email, cells }) => {
    const owner = people.find((person) => person.email.toLowerCase() === email);
    if (!owner) return [];
    const rows = holders.filter((row) => row.email === email);
    return terms
      .filter((term) => term.personId === owner.id && isInForce(term, today))
      .filter(({ role, organisationId }) => {
        const row = rows.find((one) => one.organisationId === organisationId);
        return !row?.roles.includes(role) && !(row?.leadsCluster === true && role === "cluster-voter");
      })
      .map(({ role, organisationId }) => ({
        kind: "kept-seat",
        cell: cells.email,
        subject: nameAlliance(stored, organisationId),
        person: owner.name,
        roles: [role],
        seat: { role, organisationId },
      }));
  });
}

const isCouncilRole = (role: string): boolean => role === "council-member" || role === "council-chair";

/** A sheet that names nobody for the council says nothing about it. A listed name has a line of its own. */
function listOmittedMembers({ holders, stored }: Facts): ImportLine[] {
  if (!holders.some(({ roles }) => roles.some(isCouncilRole))) return [];
  const { people, terms, today } = stored;
  return terms.flatMap(({ role, organisationId, personId, ...term }): ImportLine[] => {
    const member = isCouncilRole(role) && isInForce(term, today) && people.find(({ id }) => id === personId);
    if (!member) return [];
    const isListed = holders.some(
      ({ email, name, roles }) =>
        email === member.email.toLowerCase() ||
        (roles.includes(role) && normalisePersonName(name) === normalisePersonName(member.name)),
    );
    const seat = { role, organisationId, personId };
    return isListed ? [] : [{ kind: "omitted", cell: "", subject: member.name, roles: [role], seat }];
  });
}
