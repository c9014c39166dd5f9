import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Language } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { normalisePersonForSearch, slugify } from "#schemas/values/normalise-text.ts";

/** Names a row with all that a reader compares. */
export const describeRow = (
  row: Pick<EarlierAward, "award" | "date" | "nominee" | "number" | "year">,
  language: Language,
): string =>
  `${row.nominee}, ${pastAwardTitle(row, language)} (${row.year}), ${row.number}, ${formatShortDate(row.date)}`;

/** What is compared of a row, normalised once. `facts` are those of the award, apart from its awardee. */
const toComparable = (entry: EarlierAward) => ({
  entry,
  letters: normalisePersonForSearch(entry.nominee),
  place: `${entry.listed?.sheet}!${entry.listed?.row}`,
  facts: [slugify(entry.award), entry.year, slugify(entry.number).replace(/^0+/u, ""), entry.date],
});

type Comparable = ReturnType<typeof toComparable>;

const countChanges = (row: Comparable, loaded: Comparable): number =>
  row.facts.filter((fact, index) => fact !== loaded.facts[index]).length;

/** Whether a row has the award, year, number and date of a loaded one. */
export const isUnchanged = (row: EarlierAward, loaded: EarlierAward): boolean =>
  countChanges(toComparable(row), toComparable(loaded)) === 0;

/**
 * Creates the search for the loaded row that a new row may be the correction of. `missing` are the loaded rows that the
 * file does not have, and `reloadedListIds` the lists of which it repeats other rows.
 */
export function createMendedRowFinder(missing: readonly EarlierAward[], reloadedListIds: ReadonlySet<string>) {
  const allLoaded = missing.map(toComparable);
  return (entry: EarlierAward): EarlierAward | undefined => {
    const row = toComparable(entry);
    const measureDistance = (loaded: Comparable) =>
      countChanges(row, loaded) + Number(row.letters !== loaded.letters) + Number(row.place !== loaded.place);
    return allLoaded
      .filter((loaded) => mayMend(row, loaded, reloadedListIds.has(loaded.entry.listed?.listId ?? "")))
      .toSorted((one, other) => measureDistance(one) - measureDistance(other))[0]?.entry;
  };
}

/** Next year's award often has the same number, and one decision names many people, so neither alone is a sign. */
function mayMend(row: Comparable, loaded: Comparable, isSameFile: boolean): boolean {
  const changes = countChanges(row, loaded);
  const hasSameUnit = row.entry.organisationId === loaded.entry.organisationId;
  const hasSameLetters = row.letters === loaded.letters;
  const hasSamePlace = row.place === loaded.place;
  if (hasSameUnit && hasSameLetters) return changes <= 1 || (isSameFile && (changes === 2 || hasSamePlace));

  const signs = [isSameFile, hasSamePlace, hasSameUnit || hasSameLetters].filter(Boolean).length;
  return changes === 0 && signs >= 2;
}
