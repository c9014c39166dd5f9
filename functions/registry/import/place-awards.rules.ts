import { NomineeKindSchema } from "#schemas/catalogue-codes.ts";
import { getAward, isAwardCode } from "#schemas/catalogue/awards.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { findSameAward, selectOwnAwards } from "#schemas/rules/same-award.rules.ts";
import { normaliseUnitName, stripTitles } from "#schemas/values/normalise-text.ts";

type Placement = { readonly placed: PastAward[]; readonly skipped: PastAward[] };

/**
 * Gives each of a file's awards of one unit the row that it adds or corrects, and skips those on record in another way.
 * A corrected row keeps the name in its key, because an import cannot delete.
 */
export function placeAwards(
  rows: readonly PastAward[],
  stored: readonly PastAward[],
  names: readonly string[],
): Placement {
  const known = new Map(stored.map((past) => [past, listNameKeys(past, names)]));
  const { placed, skipped }: Placement = { placed: [], skipped: [] };

  const selectOwn = (row: PastAward) => {
    const keys = listNameKeys(row, names);
    const near = [...known].flatMap(([past, others]) => (others.some((key) => keys.includes(key)) ? [past] : []));
    const nominee = { name: row.correctedTo ?? row.nominee, namesake: row.namesake };
    return [
      ...near.filter((past) => hasSameKeyName(past, row)),
      ...NomineeKindSchema.options.flatMap((kind) => selectOwnAwards({ ...nominee, kind }, near, names)),
    ];
  };
  const findCopy = (row: PastAward) =>
    [...known.keys()].find((past) => hasSameKeyName(past, row) && past.citation === row.citation);

  // Copies come first and new awards last, so that a new award cannot take the place of one listed further down.
  const rankRow = (row: PastAward): number => {
    if (findCopy(row)) return 0;
    return findSameAward(row, selectOwn(row)) ? 1 : 2;
  };
  const ranked = rows.map((row) => ({ row, rank: rankRow(row) }));

  for (const { row } of ranked.toSorted((a, b) => a.rank - b.rank)) {
    const own = selectOwn(row);
    const isCorrectable = (past: PastAward) =>
      isInSameList(past, row) &&
      !past.decidedHere &&
      !placed.includes(past) &&
      // A repeat's citation is part of its key.
      (!past.isRepeat || past.citation === row.citation);
    const before = findCopy(row) ?? findSameAward(row, own) ?? own.find(isCorrectable);
    if (before && !isCorrectable(before)) {
      skipped.push(row);
      continue;
    }

    const isRepeat = before ? before.isRepeat : own.some((past) => hasSameKeyName(past, row));
    const after: PastAward = { ...(before ? keepKey(row, before) : row), ...(isRepeat && { isRepeat }) };
    if (before) known.delete(before);
    known.set(after, listNameKeys(after, names));
    placed.push(after);
  }
  return { placed, skipped };
}

/** Coarse keys that spare a unit with thousands of awards the comparison of every two names. */
function listNameKeys({ award, nominee, correctedTo = nominee }: PastAward, unitNames: readonly string[]): string[] {
  if (isAwardCode(award) && getAward(award).perCluster) return [""];
  const toKey = (name: string) => normaliseUnitName(stripTitles(name));
  return [nominee, correctedTo].map(toKey).map((key) => (unitNames.some((name) => toKey(name) === key) ? "" : key));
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
