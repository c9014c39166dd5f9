/*
 * A name has a lookup row for each of its last words. The key joins all letters from that word on, so consecutive words
 * are one prefix query, wherever they stand and however they are spaced.
 */

import * as z from "zod";
import type { Instant } from "#schemas/primitives.ts";
import { matchesSearch, stripTitles, toSearchWords } from "#schemas/values/normalise-text.ts";
import type { ItemKey } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

export const Lookup = z.object({
  kind: z.enum(["nominee", "unit"]),
  id: z.string(),
  names: z.array(z.string()),
  /** The alliance whose reviewers may find a nominee. After a space, the one that was assigned its review. */
  allianceId: z.string().optional(),
  /** Moves a nominee's rows to the partitions of closed dossiers, where they cannot crowd out open ones. */
  closedAt: z.string().optional(),
  ttl: z.int().optional(),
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

const getPartition = (letters: string, isClosed: boolean): string =>
  `${isClosed ? "SEARCH-CLOSED" : "SEARCH"}#${Array.from(letters).slice(0, partitionChars).join("")}`;

/** Sorts later instants first. */
const invertInstant = (at: Instant): string => at.replaceAll(/\d/gu, (digit) => String(9 - Number(digit)));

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

function listKeys({ id, names, closedAt }: Lookup): ItemKey[] {
  const tails = names.flatMap((name) =>
    withoutUnitKind(name)
      .slice(-maxIndexedWords)
      .map((_, start, words) => joinWords(words.slice(start))),
  );
  const suffix = closedAt === undefined ? id : `${invertInstant(closedAt)} ${id}`;
  return [...new Set(tails)].map((tail) => ({
    PK: getPartition(tail, closedAt !== undefined),
    SK: `${tail} ${suffix}`,
  }));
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

type LookupQuery = {
  readonly search: string;
  readonly allianceIds: readonly string[] | undefined;
  readonly isClosed: boolean;
};

type FoundIds = { readonly ids: string[]; readonly hasMore: boolean };

async function readPrefix(table: WorkTable, { search, allianceIds, isClosed }: LookupQuery, words: readonly string[]) {
  const prefix = joinWords(words);
  const { items, next } = await table.query(Lookup, {
    partition: getPartition(prefix, isClosed),
    prefix,
    where: allianceIds && [{ attribute: "allianceId", anyOf: allianceIds }],
    limit: allianceIds ? maxFilteredRowsPerQuery : maxRowsPerQuery,
  });
  const matches = items
    .filter(({ allianceId = "" }) => allianceIds?.some((id) => allianceId.split(" ").includes(id)) ?? true)
    .filter(({ names }) => names.some((name) => matchesSearch(name, search)));
  return { matches, isCut: next !== undefined };
}

const toClosestIds = (rows: readonly Lookup[], search: string): string[] => [
  ...new Set(sortByCloseness(rows, search, ({ names }) => names).map(({ id }) => id)),
];

/**
 * Looks up the first word, since a caller may leave later ones out. If it is too common, also the phrase and the last
 * word. Units and nominees share these queries through the request cache.
 */
export async function findLookups(
  table: WorkTable,
  kind: Lookup["kind"],
  search: string,
  allianceIds?: readonly string[],
): Promise<FoundIds> {
  const words = toTellingWords(search).slice(-maxIndexedWords);
  if (words.length === 0 || allianceIds?.length === 0) return { ids: [], hasMore: false };
  const query = { search, allianceIds, isClosed: false };
  const [firstWord = ""] = words;
  // "M'gar" begins with a word that is too short to name a partition.
  const first = await readPrefix(table, query, words.slice(0, firstWord.length < partitionChars ? 2 : 1));
  const tried = listNarrowerPhrases(words, first);
  const narrower = await Promise.all(tried.map((part) => readPrefix(table, query, part)));

  const rows = [...narrower, first].flatMap(({ matches }) => matches).filter((row) => row.kind === kind);
  const last = narrower.at(-1);
  const hasAllOfLastWord = last?.isCut === false && last.matches.length > 0;
  return { ids: toClosestIds(rows, search), hasMore: first.isCut && !hasAllOfLastWord };
}

function listNarrowerPhrases(words: string[], first: Awaited<ReturnType<typeof readPrefix>>): string[][] {
  const lastWord = words.slice(-1);
  if (first.isCut) return [words, lastWord];
  // The first word of a long name has no row.
  return first.matches.length === 0 ? [lastWord] : [];
}

/**
 * Looks up the phrase, because after some years every family name fills a query. If that finds nothing, the caller may
 * have left a word out, so it tries the last one.
 */
export async function findClosedLookups(
  table: WorkTable,
  search: string,
  allianceIds?: readonly string[],
): Promise<FoundIds> {
  const words = toTellingWords(search).slice(-maxIndexedWords);
  if (words.length === 0 || allianceIds?.length === 0) return { ids: [], hasMore: false };
  const query = { search, allianceIds, isClosed: true };
  const phrase = await readPrefix(table, query, words);
  const { matches, isCut } =
    phrase.matches.length > 0 || words.length === 1 ? phrase : await readPrefix(table, query, words.slice(-1));
  const newestFirst = matches.toSorted((a, b) => (b.closedAt ?? "").localeCompare(a.closedAt ?? ""));
  return { ids: toClosestIds(newestFirst, search), hasMore: isCut };
}
