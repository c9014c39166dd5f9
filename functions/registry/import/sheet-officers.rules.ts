import type { ImportLine, UnitWithOfficers } from "#schemas/registry/registry-sheet.ts";
import { Person, type Organisation, type PersonRole } from "#schemas/registry/registry.ts";
import { isDamagedName } from "#schemas/values/damaged-text.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { holdsOnlyName } from "#schemas/values/person-name.ts";
import { isPlaceholderAddress } from "#schemas/values/vacated-address.ts";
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

/** What a row adds. `people` lists those who are not yet in the registry. */
type OfficerChanges = { readonly people: Person[]; readonly officers: NewOfficer[]; readonly lines: ImportLine[] };

type ListedOfficer = {
  readonly row: SheetRow;
  readonly nameColumn: "officers" | "representative";
  readonly name: string;
  readonly email: Person["email"];
};

/** Validates a row's officers and returns the new ones. A spreadsheet never removes an officer. */
export function validateOfficers(row: SheetRow, options: OfficerCheckOptions): OfficerChanges {
  const { report } = options;
  const changes: OfficerChanges = { people: [], officers: [], lines: [] };

  const emails = splitCellList(row.emails).map((email) => email.toLowerCase());
  // An address without an officer's name is the representative's.
  const isRepresentative = row.officers === "" && emails.length > 0;
  const nameColumn = isRepresentative ? "representative" : "officers";
  const names = isRepresentative ? [row.representative].filter(Boolean) : splitCellList(row.officers);

  const hasInvalidNames = names.length !== emails.length || names.some(({ length }) => length > 120);
  if (hasInvalidNames || names.length > maxOfficers) {
    report(isRepresentative ? "emails" : "officers", "officers");
    return changes;
  }

  for (const [index, name] of names.entries()) {
    const { data: email } = Person.shape.email.safeParse(emails[index]);
    if (email === undefined || isPlaceholderAddress(email)) report("emails", "email");
    else addOfficer(changes, { row, nameColumn, name, email }, options);
  }
  return changes;
}

function addOfficer(
  { people, officers, lines }: OfficerChanges,
  listed: ListedOfficer,
  options: OfficerCheckOptions,
): void {
  const { row, name, email } = listed;
  const { organisation, unit, context, report } = options;
  const { known, newPeople } = context;
  const line = { cell: row.at("emails"), subject: organisation.name };

  const owner = known.people.get(email);
  const seat = describeOfficerSeat(unit);
  const isOfficer = seat.holders.some(({ id }) => id === owner?.id);
  const isAddressReplaced = known.formerOwners.has(email);
  const skipReason = isOfficer ? undefined : findSkipReason({ name, owner, isAddressReplaced }, seat);
  if (skipReason !== undefined) {
    lines.push({ ...line, kind: skipReason, person: name });
    return;
  }

  const person = owner ?? newPeople.get(email) ?? { id: known.personId(), name, email, ...findOfficerPhone(row, name) };
  validateOfficerName(listed, person, options);
  if (!owner && !newPeople.has(email)) people.push(person);
  newPeople.set(email, person);

  const isListedTwice = officers.some((officer) => officer.person.id === person.id);
  if (isOfficer || isListedTwice) return;
  if (known.officeHolderIds.has(person.id)) report("emails", "email-judges");

  const term = { organisationId: organisation.id, from: known.today, givenBy: [known.by] };
  officers.push({ person, role: { ...term, role: "officer", personId: person.id } });
  lines.push({ ...line, kind: "officer", person: `${person.name}, ${email}` });
}

function describeOfficerSeat(unit: UnitWithOfficers | undefined) {
  return { holders: unit?.officers ?? [], formerHolders: unit?.formerOfficers ?? [] };
}

/** `person` has the listed address, in the registry or in the sheet. */
function validateOfficerName(
  { nameColumn, name, email }: ListedOfficer,
  person: Person,
  { unit, context, report }: OfficerCheckOptions,
): void {
  const isRegistered = context.known.people.get(email) !== undefined;
  const isSameName = isOrWasNamed(person, name) || normaliseForSearch(person.name) === normaliseForSearch(name);
  if (!isSameName) report("emails", isRegistered ? "email-other" : "email-twice");

  // The validation of the unit already covers the name of a new representative.
  const isNewRepresentative = nameColumn === "representative" && name !== unit?.organisation.representative;
  if (isRegistered || isNewRepresentative) return;
  if (isDamagedName(name)) report(nameColumn, "garbled");
  else if (!holdsOnlyName(name)) report(nameColumn, "not-a-name");
}
