import { awardOf, isAwardCode } from "../catalogue/awards.ts";
import { fairnessRules } from "../catalogue/fairness-rules.ts";
import type { Nomination } from "../nomination.ts";
import type { Organisation, OrganisationKind, PastAward } from "../registry.ts";
import type { Candidate } from "../session.ts";

/**
 * The awards that a nominee already has, newest first: a person's by name, a collective's as far as
 * they were not granted to a person in it. `names` are what its organisation was called over time.
 * Those that were taken back are among them, and say so; they count for nothing.
 */
export const awardHistory = (
  { kind, name }: Pick<Candidate, "kind" | "name">,
  awards: readonly PastAward[],
  names: readonly string[],
): PastAward[] => {
  const called = new Set([name, ...names].map(plain));
  const own = awards.filter(({ award, nominee, correctedTo = nominee }) => {
    if (kind === "individual") return plain(correctedTo) === plain(name);
    const forOthers = isAwardCode(award) && awardOf(award).for.includes("individual");
    return !forOthers || called.has(plain(nominee)) || called.has(plain(correctedTo));
  });
  return own.toSorted((one, two) => two.year - one.year);
};

const cooperatives: readonly OrganisationKind[] = [
  "cooperative",
  "cooperative-union",
  "credit-fund",
];

/**
 * What reports tell of a nominee of a year: whether it is nominated for the first time, and whether it is a
 * cooperative or works in one, a union of them and a people's credit fund included.
 */
export const standing = (
  history: readonly PastAward[],
  year: number,
  organisation: Pick<Organisation, "kind"> | undefined,
): NonNullable<Nomination["standing"]> => ({
  firstTime: isFirstTime(history, year),
  cooperative: organisation !== undefined && cooperatives.includes(organisation.kind),
});

/** Whether nothing is on record from the years before; what was taken back is not. */
const isFirstTime = (history: readonly PastAward[], year: number): boolean =>
  !history.some(
    (award) =>
      award.revokedBy === undefined &&
      award.year < year &&
      award.year >= year - fairnessRules.firstTimeYears,
  );

const plain = (text: string): string =>
  text.normalize("NFC").toLocaleLowerCase("vi").replaceAll(/\s+/gu, " ").trim();

/** An organisation with all that it was before mergers, as far as they are known. */
export const lineOf = (
  id: string,
  known: ReadonlyMap<string, Organisation>,
  seen: ReadonlySet<string> = new Set(),
): Organisation[] => {
  const organisation = known.get(id);
  if (!organisation || seen.has(id)) return [];
  const after = new Set([...seen, id]);
  return [
    organisation,
    ...organisation.predecessors.flatMap((before) => lineOf(before, known, after)),
  ];
};

/** All names of an organisation, and of what it was before, under which it may have been awarded. */
export const namesOf = (line: readonly Pick<Organisation, "calledBefore" | "name">[]): string[] =>
  line.flatMap(({ name, calledBefore = [] }) => [name, ...calledBefore]);
