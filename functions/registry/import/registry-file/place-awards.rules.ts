import { NomineeKindSchema } from "#schemas/catalogue-codes.ts";
import { getAward, isAwardCode } from "#schemas/catalogue/awards.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { getPresentRowName } from "#schemas/rules/award-standing.rules.ts";
import { findSameAward, selectOwnAwards } from "#schemas/rules/same-award.rules.ts";
import { normaliseUnitName, stripTitles } from "#schemas/values/normalise-text.ts";

type Placement = { readonly placed: PastAward[]; readonly skipped: PastAward[] };

/** One unit's awards, including those that the file has placed so far. */
type KnownAwards = {
  readonly nameKeysByAward: Map<PastAward, string[]>;
  readonly unitNames: readonly string[];
};

/**
 * Gives each of a file's awards of one unit the row that it adds or corrects, and skips those on record in another way.
 * A corrected row keeps the name in its key, because an import cannot delete.
 */
export function placeAwards(
  rows: readonly PastAward[],
  stored: readonly PastAward[],
  unitNames: readonly string[],
): Placement {
  const nameKeysByAward = new Map(stored.map((past) => [past, listNameKeys(past, unitNames)]));
  const known: KnownAwards = { nameKeysByAward, unitNames };
  const { placed, skipped }: Placement = { placed: [], skipped: [] };

  for (const row of sortByMatch(rows, known)) {
    const own = listNomineesAwards(row, known);
    const isCorrectable = (past: PastAward) => mayCorrect(row, past) && !placed.includes(past);
    const before = findCopy(row, known) ?? findSameAward(row, own) ?? own.find(isCorrectable);
    if (before && !isCorrectable(before)) {
      skipped.push(row);
      continue;
    }

    const isRepeat = before ? before.isRepeat : own.some((past) => hasSameKeyName(past, row));
    const after: PastAward = { ...(before ? keepKey(row, before) : row), ...(isRepeat && { isRepeat }) };
    if (before) nameKeysByAward.delete(before);
    nameKeysByAward.set(after, listNameKeys(after, unitNames));
    placed.push(after);
  }
  return { placed, skipped };
}

/** Copies come first and new awards last, so that a new award cannot take the place of one listed further down. */
function sortByMatch(rows: readonly PastAward[], known: KnownAwards): PastAward[] {
  const byMatch = Map.groupBy(rows, (row) => classifyMatch(row, known));
  return (["copy", "same-award", "new"] as const).flatMap((match) => byMatch.get(match) ?? []);
}

function classifyMatch(row: PastAward, known: KnownAwards): "copy" | "new" | "same-award" {
  if (findCopy(row, known)) return "copy";
  return findSameAward(row, listNomineesAwards(row, known)) ? "same-award" : "new";
}

const findCopy = (row: PastAward, { nameKeysByAward }: KnownAwards): PastAward | undefined =>
  [...nameKeysByAward.keys()].find((past) => hasSameKeyName(past, row) && past.citation === row.citation);

/** A row does not say what kind of nominee it names, so every kind is tried. */
function listNomineesAwards(row: PastAward, { nameKeysByAward, unitNames }: KnownAwards): PastAward[] {
  const rowKeys = listNameKeys(row, unitNames);
  const similar = [...nameKeysByAward].flatMap(([past, keys]) =>
    keys.some((key) => rowKeys.includes(key)) ? [past] : [],
  );
  const nominee = { name: getPresentRowName(row), namesake: row.namesake };
  return [
    ...similar.filter((past) => hasSameKeyName(past, row)),
    ...NomineeKindSchema.options.flatMap((kind) => selectOwnAwards({ ...nominee, kind }, similar, unitNames)),
  ];
}

function mayCorrect(row: PastAward, past: PastAward): boolean {
  // A repeat's citation is part of its key.
  const keepsKey = !past.isRepeat || past.citation === row.citation;
  return isInSameList(past, row) && !past.decidedHere && keepsKey;
}

/** Coarse keys that spare a unit with thousands of awards the comparison of every two names. */
function listNameKeys(past: PastAward, unitNames: readonly string[]): string[] {
  const { award, nominee } = past;
  if (isAwardCode(award) && getAward(award).perCluster) return [""];
  const toKey = (name: string) => normaliseUnitName(stripTitles(name));
  return [nominee, getPresentRowName(past)]
    .map(toKey)
    .map((key) => (unitNames.some((name) => toKey(name) === key) ? "" : key));
}

const isInSameList = (past: PastAward, row: PastAward): boolean =>
  !past.entry && past.organisationId === row.organisationId && past.award === row.award && past.year === row.year;

const hasSameKeyName = (past: PastAward, row: PastAward): boolean =>
  isInSameList(past, row) && past.nominee === row.nominee && past.namesake === row.namesake;

const keepKey = (row: PastAward, { nominee, namesake }: PastAward): PastAward => ({
  ...(row.nominee !== nominee && { correctedTo: row.nominee }),
  ...row,
  nominee,
  ...(namesake !== undefined && { namesake }),
});
