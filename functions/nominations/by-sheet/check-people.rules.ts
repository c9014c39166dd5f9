import type { AwardCode } from "../../../schemas/catalogue/awards.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { ListedPerson } from "../../../schemas/people-list.ts";
import type { Campaign, Organisation, PastAward, Season } from "../../../schemas/registry.ts";
import type { DetailError } from "../describe/details.rules.ts";
import type { DetailField } from "../editing.rules.ts";
import { eligibility, type Obstacle } from "../start/eligibility.rules.ts";
import { pastAwardLines } from "../start/new-nomination.rules.ts";
import type { FilledPerson } from "./people-sheet.rules.ts";

/** For what a list of people is sent, and by which organisation. */
export type Purpose = {
  readonly season: Season;
  readonly award: AwardCode;
  readonly owner: Organisation;
};

/** What can be wrong with a cell. */
export type PersonProblem =
  | DetailError
  | Obstacle
  | { readonly kind: "position-missing" }
  | { readonly kind: "achievements-missing" }
  | { readonly kind: "nominated-already" }
  | { readonly kind: "listed-above"; readonly row: number };

/** A cell that is wrong, by its address in the sheet. */
export type WrongCell = {
  readonly cell: string;
  readonly found: string;
  readonly problem: PersonProblem;
};

type Named = Pick<ListedPerson, "nomineeName" | "position">;

/** What a list is held against. */
type KnownPeople = Omit<Purpose, "owner"> & {
  readonly campaign: Campaign | undefined;
  readonly day: LocalDate;
  /** What each row's person was awarded before. */
  readonly histories: ReadonlyMap<number, readonly PastAward[]>;
  /** Whom the same organisation nominates for this award in this season already. */
  readonly nominated: readonly Named[];
};

/**
 * Holds every row against all that is asked of a single nomination. People are told apart by name and workplace;
 * of those who share a name alone the sender is told.
 */
export const checkPeople = (filled: readonly FilledPerson[], known: KnownPeople) => {
  const nominated = new Set(known.nominated.map(keyOf));
  const rows = new Map<string, number>();
  const wrong = filled.flatMap((row) => {
    const found = [...textProblems(row), ...personProblems(row.person, { known, nominated, rows })];
    if (!rows.has(keyOf(row.person))) rows.set(keyOf(row.person), row.person.row);
    return found.map(([column, problem]): WrongCell => ({
      cell: row.at(column),
      found: row.person[column],
      problem,
    }));
  });
  const people = filled.map(({ person }) => ({
    ...person,
    earlierAwards: person.earlierAwards || pastAwardLines(known.histories.get(person.row) ?? []),
  }));
  return { wrong, people, namesakes: namesakesIn([...known.nominated, ...people]) };
};

const keyOf = ({ nomineeName, position }: Named) =>
  `${nomineeName}\n${position}`.toLocaleLowerCase("vi");

type Found = readonly [column: DetailField, problem: PersonProblem];

const textProblems = ({ person, errors }: FilledPerson): Found[] => [
  ...errors.map((error) => [error.field, error] as const),
  ...(person.position === "" ? [["position", { kind: "position-missing" }] as const] : []),
  ...(person.achievements === ""
    ? [["achievements", { kind: "achievements-missing" }] as const]
    : []),
];

type Against = {
  readonly known: KnownPeople;
  readonly nominated: ReadonlySet<string>;
  readonly rows: ReadonlyMap<string, number>;
};

const personProblems = (person: ListedPerson, { known, nominated, rows }: Against): Found[] => {
  const { day, histories } = known;
  const pastAwards = histories.get(person.row) ?? [];
  const above = rows.get(keyOf(person));
  return [
    ...eligibility({ ...known, nominee: { kind: "individual" }, pastAwards }, day),
    ...(nominated.has(keyOf(person)) ? [{ kind: "nominated-already" } as const] : []),
    ...(above === undefined ? [] : [{ kind: "listed-above", row: above } as const]),
  ].map((problem) => ["nomineeName", problem]);
};

const namesakesIn = (all: readonly Named[]): string[] => {
  const seen = new Map<string, number>();
  for (const { nomineeName } of all) seen.set(nomineeName, (seen.get(nomineeName) ?? 0) + 1);
  return [...seen].flatMap(([name, times]) => (times > 1 ? [name] : []));
};
