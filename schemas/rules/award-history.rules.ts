import { getAward, isAwardCode, isNationalAward } from "../catalogue/awards.ts";
import { fairnessRules } from "../catalogue/reports/fairness-rules.ts";
import type { Nomination } from "../nominations/nomination.ts";
import type { Organisation, OrganisationKind, PastAward } from "../registry/registry.ts";
import { normalisePersonName, normaliseUnitForMatch } from "../values/normalise-text.ts";
import type { Candidate } from "../votes/session.ts";
import { isSamePosition } from "./registry/namesakes.rules.ts";
import { hasTeamWord, isTeamName, toTeamKey } from "./team-name.rules.ts";

/**
 * Selects the awards that pages, dossiers and reports present as a nominee's own. Unlike `selectNomineeAwards`, it
 * tells a unit from its teams, so `names` must hold the unit's names.
 */
export function selectNomineeHistory(
  nominee: Pick<Candidate, "kind" | "name" | "namesake">,
  awards: readonly PastAward[],
  names: readonly string[],
): PastAward[] {
  if (nominee.kind === "individual") return selectNomineeAwards(nominee, awards, names);
  if (!isTeamName(nominee.name, names))
    return selectNomineeAwards(nominee, awards, names).filter((past) => !isTeamAward(past, names));

  const team = toTeamKey(nominee.name, names);
  const wordings = awards
    .flatMap((past) => [past.nominee, past.correctedTo ?? past.nominee])
    .filter((wording) => toTeamKey(wording, names) === team);
  return selectNomineeAwards(nominee, awards, wordings).filter((past) =>
    wordings.some((wording) => wording === past.nominee || wording === past.correctedTo),
  );
}

/** Whether a collective's award is a team's. A registry file may word the unit freely, so its row must name a team. */
export function isTeamAward(past: PastAward, unitNames: readonly string[]): boolean {
  const name = past.correctedTo ?? past.nominee;
  const isFromFile = !past.entry && !past.decidedHere;
  return isTeamName(name, unitNames) && (!isFromFile || hasTeamWord(name, unitNames));
}

/**
 * Selects a nominee's awards from those of its organisation, newest first: an individual's by name and `namesake` mark,
 * and for a collective all that were not granted to a person in it. `names` are the organisation's names over time.
 * Revoked awards are included, marked as such, and must not be counted. Eligibility and the checks for duplicates use it.
 */
export function selectNomineeAwards(
  { kind, name, namesake }: Pick<Candidate, "kind" | "name" | "namesake">,
  awards: readonly PastAward[],
  names: readonly string[],
): PastAward[] {
  const knownNames = new Set([name, ...names].map(normaliseUnitForMatch));
  const personName = normalisePersonName(name);
  const nomineeAwards = awards.filter((past) => {
    const { award, nominee, correctedTo = nominee, entry } = past;
    if (entry && entry.nomineeKind !== kind) return false;
    if (entry && kind === "collective") return true;
    if (kind === "individual")
      return isSamePosition(past.namesake, namesake) && normalisePersonName(correctedTo) === personName;
    const isForIndividuals = isAwardCode(award) && getAward(award).for.includes("individual");
    return (
      !isForIndividuals ||
      knownNames.has(normaliseUnitForMatch(nominee)) ||
      knownNames.has(normaliseUnitForMatch(correctedTo))
    );
  });
  return nomineeAwards.toSorted((a, b) => b.year - a.year);
}

/**
 * Selects the awards that the unit's other people of a person's name hold. A mark is only the unit's claim, so they may
 * be the nominee's own.
 */
export const selectNamesakeAwards = (
  { kind, name, namesake }: Pick<Candidate, "kind" | "name" | "namesake">,
  awards: readonly PastAward[],
): PastAward[] =>
  awards
    .filter((past) => kind === "individual" && !isSamePosition(past.namesake, namesake))
    .flatMap((past) => selectNomineeAwards({ kind, name, namesake: past.namesake }, [past], []));

export const cooperativeKinds: readonly OrganisationKind[] = ["cooperative", "cooperative-union", "credit-fund"];

/**
 * Classifies a nominee for the fairness reports: whether it is a first-time nominee, and whether it is or works in a
 * cooperative, cooperative union or people's credit fund.
 */
export const classifyNominee = (
  history: readonly PastAward[],
  year: number,
  organisation: Pick<Organisation, "kind"> | undefined,
): NonNullable<Nomination["standing"]> => ({
  firstTime: isFirstTime(history, year),
  cooperative: organisation !== undefined && cooperativeKinds.includes(organisation.kind),
});

/** Checks that there is no unrevoked award in the look-back years before `year`. */
const isFirstTime = (history: readonly PastAward[], year: number): boolean =>
  !history.some(
    (award) =>
      award.revokedBy === undefined &&
      // An entered award may be from another body.
      (award.entry === undefined || (isAwardCode(award.award) && isNationalAward(award.award))) &&
      award.year < year &&
      award.year >= year - fairnessRules.firstTimeYears,
  );

/** Returns an organisation followed by all its known predecessors from mergers. */
export function organisationLineage(
  id: string,
  known: ReadonlyMap<string, Organisation>,
  seen: ReadonlySet<string> = new Set(),
): Organisation[] {
  const organisation = known.get(id);
  if (!organisation || seen.has(id)) return [];
  const visited = new Set([...seen, id]);
  return [
    organisation,
    ...organisation.predecessors.flatMap((predecessorId) => organisationLineage(predecessorId, known, visited)),
  ];
}

/** Returns every current and former name in an organisation's lineage, under which it may have been awarded. */
export const lineageNames = (lineage: readonly Pick<Organisation, "calledBefore" | "name">[]): string[] =>
  lineage.flatMap(({ name, calledBefore = [] }) => [name, ...calledBefore]);
