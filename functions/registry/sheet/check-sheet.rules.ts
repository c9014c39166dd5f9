import { Person, type Organisation, type PersonRole } from "../../../schemas/registry.ts";
import type { SheetCounts, Unit } from "../../../schemas/registry-sheet.ts";
import { plainText } from "../../../schemas/values/plain-text.ts";
import { keptKinds, renamed } from "../organisations/organisation.rules.ts";
import { bareName } from "../../../schemas/values/plain-text.ts";
import { bareNumber, isRegistrationNumber } from "../../../schemas/rules/twin.rules.ts";
import {
  partsOf,
  readDay,
  type SheetColumn,
  type SheetProblem,
  type SheetRow,
  type WrongCell,
} from "./read-sheet.rules.ts";

/** What a sheet is held against. */
type KnownRegistry = {
  /** Every active organisation of the provinces that the sender keeps. */
  readonly units: readonly Unit[];
  /** People of the registry by their address: at least those whom the sheet names. */
  readonly people: ReadonlyMap<string, Person>;
  /** Ids of those who review, vote or decide. */
  readonly judges: ReadonlySet<string>;
  readonly provinces: readonly string[];
  readonly kinds: Readonly<Record<Organisation["kind"], string>>;
  readonly today: string;
  /** Who gives the roles. */
  readonly by: string;
  /** The identifier of the next new unit, and of the next new person. */
  readonly unitId: () => string;
  readonly personId: () => string;
};

type NewOfficer = { readonly person: Person; readonly role: PersonRole };

/** What a row changes. */
export type RowChange = {
  readonly organisation: Organisation;
  readonly is: "added" | "corrected" | "ended" | "unchanged";
  /** New officers; `people` are those among them whom the registry does not know yet. */
  readonly officers: readonly NewOfficer[];
  readonly people: readonly Person[];
  /** Where the last day of activity stands. */
  readonly until: Omit<WrongCell, "problem">;
};

/** Holds a list against the registry. Rows that are wrong change nothing, and then no row may. */
export const checkSheet = (rows: readonly SheetRow[], known: KnownRegistry) => {
  const wrong: WrongCell[] = [];
  const checking = { known, ...namesOf(rows, known), newPeople: new Map<string, Person>() };
  const changes = rows.flatMap((row) => {
    const refused: WrongCell[] = [];
    const change = checkRow(row, checking, (column, problem) => {
      refused.push({ cell: row.at(column), found: row[column], problem });
    });
    wrong.push(...refused.toSorted((one, two) => (one.cell < two.cell ? -1 : 1)));
    return refused.length === 0 ? [change] : [];
  });
  return { wrong, changes };
};

/** What a list changes, in numbers. */
export const countChanges = (changes: readonly RowChange[]): SheetCounts => {
  const count = (is: RowChange["is"]) => changes.filter((change) => change.is === is).length;
  return {
    added: count("added"),
    corrected: count("corrected"),
    ended: count("ended"),
    unchanged: count("unchanged"),
    officers: changes.reduce((sum, { officers }) => sum + officers.length, 0),
  };
};

const nameIn = (province: string, name: string) => `${province} ${bareName(name)}`;
const numberIn = (province: string, number: string) => `${province} ${bareNumber(number)}`;

/** Tens of thousands of rows have a few texts between them. */
const remembered = <Read>(read: (text: string) => Read) => {
  const known = new Map<string, Read>();
  return (text: string): Read => {
    const found = known.get(text) ?? read(text);
    known.set(text, found);
    return found;
  };
};

const namesOf = (rows: readonly SheetRow[], { units, kinds, provinces }: KnownRegistry) => ({
  kindIn: remembered((text) =>
    keptKinds.find((kind) => plainText(kinds[kind]) === plainText(text)),
  ),
  provinceIn: remembered((text) =>
    provinces.find((province) => plainText(province) === plainProvince(text)),
  ),
  byId: new Map(units.map((unit) => [unit.organisation.id, unit])),
  byName: new Map(
    units.map(({ organisation: one }) => [nameIn(one.province, one.name), one] as const),
  ),
  byNumber: new Map(
    units.flatMap(({ organisation: one }) =>
      one.registrationNumber === undefined
        ? []
        : [[numberIn(one.province, one.registrationNumber), one] as const],
    ),
  ),
  idsInSheet: new Set(rows.map(({ id }) => id)),
  idsSeen: new Set<string>(),
  namesSeen: new Set<string>(),
  numbersSeen: new Set<string>(),
});

type Checking = ReturnType<typeof namesOf> & {
  readonly known: KnownRegistry;
  readonly newPeople: Map<string, Person>;
};
type Refuse = (column: SheetColumn, problem: SheetProblem) => void;

const checkRow = (row: SheetRow, checking: Checking, refuse: Refuse): RowChange => {
  const { byId, idsSeen, known } = checking;
  const { today } = known;
  const before = byId.get(row.id)?.organisation;
  if (row.id !== "" && !(before && isKept(before))) refuse("id", "id");
  else if (idsSeen.has(row.id)) refuse("id", "id-twice");
  if (row.id !== "") idsSeen.add(row.id);

  const kind = checking.kindIn(row.kind);
  const province = checking.provinceIn(row.province);
  if (before && row.kind !== "" && kind !== before.kind) refuse("kind", "kind-fixed");
  if (before && row.province !== "" && province !== before.province)
    refuse("province", "province-fixed");
  if (row.id === "" && !kind) refuse("kind", "kind");
  if (row.id === "" && !province) refuse("province", "province");
  const name = row.name === "" ? (before?.name ?? "") : row.name;
  if (name.length < 3 || name.length > 200) refuse("name", "name");
  if (row.number !== "" && !isRegistrationNumber(row.number)) refuse("number", "number");
  if (row.place.length > 200) refuse("place", "place");
  const until = row.until === "" ? before?.until : readDay(row.until);
  if (row.until !== "" && until === undefined) refuse("until", "until");
  if (until !== undefined && until < (before?.from ?? today)) refuse("until", "until-early");

  // Where one is wrong, the rest of the row is looked at all the same.
  const facts = {
    name,
    kind: before?.kind ?? kind ?? "cooperative",
    province: before?.province ?? province ?? row.province,
  };
  const registrationNumber = row.number === "" ? before?.registrationNumber : row.number;
  const twin = checkTwins({ ...facts, registrationNumber }, { before, checking, refuse });
  // A row without a code that says what is on record already is one that was sent before.
  const same = before ?? twin?.unit;
  const place = row.place === "" ? same?.place : row.place;
  const number = registrationNumber ?? same?.registrationNumber;
  const organisation: Organisation = {
    ...(same ?? { from: today, predecessors: [], sample: false }),
    id: same?.id ?? known.unitId(),
    ...facts,
    ...(same && renamed(same, name)),
    ...(number !== undefined && { registrationNumber: number }),
    ...(place !== undefined && { place }),
    ...(until !== undefined && { until }),
  };
  const unit = same && byId.get(same.id);
  const { people, officers } = checkOfficers(row, { organisation, unit, checking, refuse });
  const is = !same ? "added" : changeOf(same, organisation, officers.length > 0);
  if (twin && !before && is !== "unchanged") refuse(twin.by, `${twin.by}-taken`);
  return { organisation, is, people, officers, until: { cell: row.at("until"), found: row.until } };
};

const changeOf = (before: Organisation, now: Organisation, hasOfficers: boolean) => {
  if (before.until !== now.until) return "ended";
  const facts = ["name", "registrationNumber", "place"] as const;
  return hasOfficers || facts.some((fact) => before[fact] !== now[fact])
    ? "corrected"
    : "unchanged";
};

type TwinsOf = {
  readonly before: Organisation | undefined;
  readonly checking: Checking;
  readonly refuse: Refuse;
};

/**
 * Refuses what another row has, or a unit that is not in the sheet; answers the unit on record that a row
 * without a code may mean.
 */
const checkTwins = (
  one: Pick<Organisation, "name" | "province" | "registrationNumber">,
  { before, checking, refuse }: TwinsOf,
) => {
  const { byName, byNumber, namesSeen, numbersSeen, idsInSheet } = checking;
  const number = one.registrationNumber;
  const keys = [
    { by: "name" as const, key: nameIn(one.province, one.name), seen: namesSeen, known: byName },
    ...(number === undefined
      ? []
      : [
          {
            by: "number" as const,
            key: numberIn(one.province, number),
            seen: numbersSeen,
            known: byNumber,
          },
        ]),
  ];
  const twins = keys.flatMap(({ by, key, seen, known }) => {
    const unit = known.get(key);
    if (seen.has(key)) {
      refuse(by, `${by}-twice`);
      return [];
    }
    if (before && unit && unit.id !== before.id && !idsInSheet.has(unit.id))
      refuse(by, `${by}-taken`);
    seen.add(key);
    return unit ? [{ by, unit }] : [];
  });
  return before ? undefined : twins[0];
};

const isKept = ({ kind }: Organisation) => keptKinds.some((one) => one === kind);

const plainProvince = (text: string) =>
  plainText(text).replace(/^(tinh|thanh pho|tp\.?) (?=\S)/u, "");

const mostOfficers = 10;

type OfficersOf = {
  readonly organisation: Organisation;
  readonly unit: Unit | undefined;
  readonly checking: Checking;
  readonly refuse: Refuse;
};

/** Officers whom the row names and who are none yet. Nobody stops being one by a sheet. */
const checkOfficers = (row: SheetRow, { organisation, unit, checking, refuse }: OfficersOf) => {
  const { known, newPeople } = checking;
  const names = partsOf(row.officers);
  const emails = partsOf(row.emails).map((email) => email.toLowerCase());
  const people: Person[] = [];
  const officers: NewOfficer[] = [];
  const unnamed = names.length !== emails.length || names.some(({ length }) => length > 120);
  if (unnamed || names.length > mostOfficers) refuse("officers", "officers");
  else
    for (const [at, name] of names.entries()) {
      const { data: email } = Person.shape.email.safeParse(emails[at]);
      if (email === undefined) {
        refuse("emails", "email");
        continue;
      }
      const onRecord = known.people.get(email);
      const person = onRecord ?? newPeople.get(email) ?? { id: known.personId(), name, email };
      if (person.name !== name && plainText(person.name) !== plainText(name))
        refuse("emails", onRecord ? "email-other" : "email-twice");
      if (!onRecord && !newPeople.has(email)) people.push(person);
      newPeople.set(email, person);
      const isOfficer = unit?.officers.some(({ id }) => id === person.id) === true;
      if (isOfficer || officers.some((one) => one.person.id === person.id)) continue;
      if (known.judges.has(person.id)) refuse("emails", "email-judges");
      const seat = { role: "officer" as const, organisationId: organisation.id };
      const role = { ...seat, personId: person.id, from: known.today, givenBy: [known.by] };
      officers.push({ person, role });
    }
  return { people, officers };
};
