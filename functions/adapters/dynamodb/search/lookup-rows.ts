/*
 * A name has a lookup row for each of its last words. The key joins all letters from that word on,
 * so consecutive words are one prefix query, wherever they stand and however they are spaced.
 */

import * as z from "zod";
import type { Instant } from "../../../../schemas/primitives.ts";
import { matchesSearch, stripTitles, toSearchWords } from "../../../../schemas/values/normalise-text.ts";
import type { ItemKey } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

export const Lookup = z.object({
  kind: z.enum(["nominee", "unit"]),
  id: z.string(),
  names: z.array(z.string()),
  /** The alliance whose reviewers may find a nominee. */
  allianceId: z.string().optional(),
});
export type Lookup = z.infer<typeof Lookup>;

const maxIndexedWords = 8;
const maxKeyChars = 200;
const partitionChars = 2;
const maxRowsPerQuery = 100;

/** DynamoDB applies a limit before a filter, and a reviewer's filter passes one province of 34. */
const maxFilteredRowsPerQuery = 3_400;

/** Nearly every unit's name has "HTX", and a caller adds it before any part of the name. */
const withoutUnitKind = (text: string): string[] => toSearchWords(text).filter((word) => word !== "htx");

export const toTellingWords = (search: string): string[] => withoutUnitKind(stripTitles(search));

const getPartition = (letters: string): string => `SEARCH#${Array.from(letters).slice(0, partitionChars).join("")}`;

const joinWords = (words: readonly string[]): string => Array.from(words.join("")).slice(0, maxKeyChars).join("");

/** Orders matches before they are cut: the whole name, then consecutive words, then the rest. */
export function sortByCloseness<Match>(
  matches: readonly Match[],
  search: string,
  getNames: (match: Match) => readonly string[],
): Match[] {
  const wanted = toTellingWords(search);
  const rankName = (name: string) => {
    const words = withoutUnitKind(name);
    if (words.join("") === wanted.join("")) return 0;
    return ` ${words.join(" ")} `.includes(` ${wanted.join(" ")} `) ? 1 : 2;
  };
  return matches
    .map((match) => ({ match, rank: Math.min(...getNames(match).map(rankName)) }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ match }) => match);
}

function listKeys({ id, names }: Lookup): ItemKey[] {
  const tails = names.flatMap((name) =>
    withoutUnitKind(name)
      .slice(-maxIndexedWords)
      .map((_, start, words) => joinWords(words.slice(start))),
  );
  return [...new Set(tails)].map((tail) => ({ PK: getPartition(tail), SK: `${tail} ${id}` }));
}

export const buildLookupWrites = (lookup: Lookup): TableWrite[] =>
  listKeys(lookup).map((key) => ({ put: { ...key, ...lookup } }));

/** The functions that close or correct a nomination may not delete, so its rows are emptied and expire. */
export function buildLookupExpiryWrites(before: Lookup, after: Lookup | undefined, now: Instant): TableWrite[] {
  const kept = new Set(after && listKeys(after).map(({ SK }) => SK));
  const empty = { ...before, names: [], ttl: Math.ceil(Date.parse(now) / 1000) };
  return listKeys(before)
    .filter(({ SK }) => !kept.has(SK))
    .map((key) => ({ put: { ...key, ...empty } }));
}

/**
 * Looks up the first word, since a caller may leave later ones out. If it is too common, also the
 * phrase and the last word. Units and nominees share these queries through the request cache.
 */
export async function findLookups(
  table: WorkTable,
  kind: Lookup["kind"],
  search: string,
  allianceIds?: readonly string[],
): Promise<{ readonly ids: string[]; readonly hasMore: boolean }> {
  const words = toTellingWords(search).slice(-maxIndexedWords);
  if (words.length === 0 || allianceIds?.length === 0) return { ids: [], hasMore: false };
  const readPrefix = async (prefix: string) => {
    const { items, next } = await table.query(Lookup, {
      partition: getPartition(prefix),
      prefix,
      where: allianceIds && [{ attribute: "allianceId", anyOf: allianceIds }],
      limit: allianceIds ? maxFilteredRowsPerQuery : maxRowsPerQuery,
    });
    const matches = items
      .filter(({ allianceId = "" }) => allianceIds?.includes(allianceId) ?? true)
      .filter(({ names }) => names.some((name) => matchesSearch(name, search)));
    return { matches, isCut: next !== undefined };
  };
  const [firstWord = ""] = words;
  // "M'gar" begins with a word that is too short to name a partition.
  const start = words.slice(0, firstWord.length < partitionChars ? 2 : 1);
  const first = await readPrefix(joinWords(start));
  // The first word of a long name has no row.
  const tried = first.isCut ? [words, words.slice(-1)] : first.matches.length === 0 ? [words.slice(-1)] : [];
  const narrower = await Promise.all(tried.map(joinWords).map(readPrefix));
  const rows = [...narrower, first].flatMap(({ matches }) => matches).filter((row) => row.kind === kind);
  const ids = sortByCloseness(rows, search, ({ names }) => names).map(({ id }) => id);
  const last = narrower.at(-1);
  const hasAllOfLastWord = last?.isCut === false && last.matches.length > 0;
  return { ids: [...new Set(ids)], hasMore: first.isCut && !hasAllOfLastWord };
}
