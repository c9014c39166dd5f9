import { stripTitles, toSearchKey, toSearchWords } from "#schemas/values/normalise-text.ts";
import type { TableWrite } from "../table-writes.ts";

type NameIndexKind = "PEOPLE" | "UNITS";
type NamedRecord = { readonly id: string; readonly name: string };

/**
 * Reverses a name so that a suffix search becomes a prefix query: "Nam Yang" becomes "gnaiman". The space after a whole
 * name in the sort key puts exact matches first.
 */
const reverseName = (name: string): string => Array.from(toSearchKey(name)).toReversed().join("").slice(0, 200);

/**
 * A person is called by the last word of the name. A unit's name often ends in a place that people divide differently,
 * so only its last letters count.
 */
const getNamePartition = (kind: NameIndexKind, name: string): string =>
  `${kind}#${kind === "UNITS" ? toSearchKey(name).slice(-2) : toSearchWords(name).at(-1)}`;

const toNameWords = (name: string): string[] => toSearchWords(stripTitles(name));

/** Builds the index keys that make a record searchable by the end of its name. */
export const buildNameIndexKeys = (kind: NameIndexKind, { id, name }: NamedRecord) => ({
  queuePK: getNamePartition(kind, name),
  queueSK: `${reverseName(name)} ${id}`,
});

/**
 * Builds the query for names that end with `suffix`, exact matches first. Returns undefined if the suffix is empty
 * after normalisation.
 */
export const buildNameQuery = (kind: NameIndexKind, suffix: string) =>
  reverseName(suffix) === ""
    ? undefined
    : ({
        index: "byQueue",
        partition: getNamePartition(kind, suffix),
        prefix: reverseName(stripTitles(suffix)),
      } as const);

function splitNameStart(name: string) {
  const text = toNameWords(name).join(" ").slice(0, 200);
  return { partition: `PEOPLE-FROM#${text.split(" ")[0]}`, text };
}

/**
 * Builds a person's index keys. The start of the name is indexed too, because the given name comes first in many names
 * of the Central Highlands: "H'Nhung Niê".
 */
export function buildPersonNameKeys(person: NamedRecord) {
  const { partition, text } = splitNameStart(person.name);
  const byStart = { holderPK: partition, holderSK: `${text} ${person.id}` };
  return { ...buildNameIndexKeys("PEOPLE", person), ...byStart };
}

/** Builds the query for people whose name starts with the text. */
export function buildNameStartQuery(start: string) {
  const { partition, text: prefix } = splitNameStart(start);
  return prefix === "" ? undefined : ({ index: "byHolder", partition, prefix } as const);
}

const maxMiddleNames = 4;

/** Most names have "Thị" or "Văn", so rows for them would slow every import and narrow no search. */
const isTellingWord = (word: string): boolean => !["thi", "van"].includes(word);

const getMiddleNamePartition = (word: string) => `PEOPLE-WITH#${word.slice(0, 200)}`;

/**
 * Builds a lookup row for each word between the first and the last of a person's name. The rows of an earlier name
 * stay, so a search compares the person's present name.
 */
export function buildMiddleNameWrites({ id, name }: NamedRecord) {
  const words = new Set(toNameWords(name).slice(1, -1));
  return [...words]
    .filter(isTellingWord)
    .slice(0, maxMiddleNames)
    .map((word) => ({ put: { PK: getMiddleNamePartition(word), SK: id, id, name } }));
}

export const isMiddleNameWrite = (write: TableWrite): boolean =>
  "put" in write && write.put.PK.startsWith(getMiddleNamePartition(""));

/** Builds the query for people who have the search's last telling word in the middle of their name. */
export function buildMiddleNameQuery(search: string) {
  const word = toNameWords(search).findLast(isTellingWord);
  return word === undefined ? undefined : { partition: getMiddleNamePartition(word) };
}
