import type { ImportLine, UnitWithOfficers } from "#schemas/registry/registry-sheet.ts";
import { Person, type Organisation, type PersonRole } from "#schemas/registry/registry.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { holdsOnlyName } from "#schemas/values/person-name.ts";
import { findOfficerPhone } from "./office-list.rules.ts";
import { findSkipReason, isOrWasNamed } from "./outdated-holder.rules.ts";
import { type ReportError, type SheetRow, splitCellList } from "./read-sheet.rules.ts";
import type { SheetContext } from "./sheet-lookups.rules.ts";

export type NewOfficer = { readonly person: Person; readonly role: PersonRole };

const maxOfficers = 10;

type OfficerCheckOptions = {
  readonly organisation: Organisation;
  readonly unit: UnitWithOfficers | undefined;
  readonly context: SheetContext;
  readonly report: ReportError;
};

/** Validates a row's officers and returns the new ones. A spreadsheet never removes an officer. */
export function validateOfficers(row: SheetRow, { organisation, unit, context, report }: OfficerCheckOptions) {
  const { known, newPeople } = context;
  const emails = splitCellList(row.emails).map((email) => email.toLowerCase());
  // An address without an officer's name is the representative's.
  const isRepresentative = row.officers === "" && emails.length > 0;
  const names = isRepresentative ? [row.representative].filter(Boolean) : splitCellList(row.officers);
  const people: Person[] = [];
  const officers: NewOfficer[] = [];
  const lines: ImportLine[] = [];
  const line = { cell: row.at("emails"), subject: organisation.name };
  const seat = { holders: unit?.officers ?? [], formerHolders: unit?.formerOfficers ?? [] };
  const hasInvalidNames = names.length !== emails.length || names.some(({ length }) => length > 120);
  if (hasInvalidNames || names.length > maxOfficers) report(isRepresentative ? "emails" : "officers", "officers");
  else
    for (const [index, name] of names.entries()) {
      const { data: email } = Person.shape.email.safeParse(emails[index]);
      if (email === undefined) {
        report("emails", "email");
        continue;
      }
      const existingPerson = known.people.get(email);
      const isOfficer = seat.holders.some(({ id }) => id === existingPerson?.id);
      const listed = {
        name,
        owner: existingPerson,
        isAddressReplaced: known.formerOwners.has(email),
      };
      const skipReason = isOfficer ? undefined : findSkipReason(listed, seat);
      if (skipReason !== undefined) {
        lines.push({ ...line, kind: skipReason, person: name });
        continue;
      }
      const person = existingPerson ??
        newPeople.get(email) ?? {
          id: known.personId(),
          name,
          email,
          ...findOfficerPhone(row, name),
        };
      if (!isOrWasNamed(person, name) && normaliseForSearch(person.name) !== normaliseForSearch(name))
        report("emails", existingPerson ? "email-other" : "email-twice");
      // A new representative is checked with the unit.
      const isChecked = isRepresentative && name !== unit?.organisation.representative;
      if (!existingPerson && !isChecked && !holdsOnlyName(name))
        report(isRepresentative ? "representative" : "officers", "not-a-name");
      if (!existingPerson && !newPeople.has(email)) people.push(person);
      newPeople.set(email, person);
      if (isOfficer || officers.some((officer) => officer.person.id === person.id)) continue;
      if (known.officeHolderIds.has(person.id)) report("emails", "email-judges");
      const term = { organisationId: organisation.id, from: known.today, givenBy: [known.by] };
      officers.push({ person, role: { ...term, role: "officer", personId: person.id } });
      lines.push({ ...line, kind: "officer", person: `${person.name}, ${email}` });
    }
  return { people, officers, lines };
}
