import { convertLegacyFont } from "./legacy-fonts.ts";
import { toneMarks } from "./syllables.ts";

/*
 * The one place that decides whether two spellings are the same. The results are keys for comparison, never text to
 * show. Stored indexes hold them: a change needs a migration and a higher `registryLayoutVersion`.
 */

const apostrophes = /['`´ʹʻʼʽˈ‘’‛′＇ꞌꞋ]/gu;

/** Letters of other alphabets that look like Latin ones: Icelandic and African Đ, Cyrillic, Greek. */
const lookAlikes = "ÐðƉɖАВЕКМНОРСТУХІаеорсухіΑΒΕΗΙΚΜΝΟΡΤΥΧοı";
const latinLetters = "ĐđĐđABEKMHOPCTYXIaeopcyxiABEHIKMNOPTYXoi";
const lookAlike = new RegExp(`[${lookAlikes}]`, "gu");

/** Lower-case NFD, with one form for each look-alike, dash and space. An apostrophe is a space. */
const foldSpelling = (text: string): string =>
  convertLegacyFont(text)
    .replace(apostrophes, " ")
    .normalize("NFKD")
    .replace(lookAlike, (letter) => latinLetters.charAt(lookAlikes.indexOf(letter)))
    .toLowerCase()
    .replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    // A caron on a vowel stands in for the breve that a keyboard lacks.
    .replace(/(?<=[aeiou]\p{M}?)\u030c/gu, "\u0306")
    .replace(/[\p{Pd}\u2212]/gu, "-")
    .replace(/[“”„]/gu, '"')
    .replace(/\s+/gu, " ")
    .trim();

/** Moves each tone behind its group of vowels, so that "thúy" and "thuý" are equal. */
const foldTonePlacement = (folded: string): string =>
  folded.replace(
    /(?:[aeiouy]\p{M}*)+/gu,
    (vowels) => vowels.replace(toneMarks, "") + (vowels.match(toneMarks) ?? []).join(""),
  );

/**
 * Normalises text for matching. Ignores case, spacing, Unicode form, tone placement, look-alike letters, apostrophes
 * and legacy fonts. Keeps the accents: "Thúy" and "Thùy" differ.
 */
export const normaliseForMatch = (text: string): string =>
  foldTonePlacement(foldSpelling(text)).replace(/ ?- ?/gu, " ").normalize("NFC");

const leadingTitle = new RegExp(
  "^(?:(?:ông ?/ ?bà|ông \\(bà\\)|ông|bà|anh|chị|đồng chí|(?:phó )?giáo sư|(?:tiến|thạc|bác) s[ĩỹ]|kỹ sư|luật sư|cử nhân)[:\\s]" +
    "|(?:đ/c|đ\\.c|pgs|gs|tskh|ts|th\\.?s|ks|bs|ls|cn|mrs|mr|ms|dr)[.,:\\s])[.,:\\s-]*",
  "iu",
);

/** What follows the family name Ông in "Ông Văn Tùng" or "Ông Thị Kim Lan". */
const restOfName = /^(?:thị .*|(?:văn|ích|đình|hữu|ngọc|quốc|xuân) \S+|\S*)$/iu;

/** Removes forms of address and degrees before a name: "Bà TS. Tô Thị Lan" becomes "Tô Thị Lan". */
export function stripTitles(name: string, minWords = 1): string {
  let rest = name.normalize("NFC").replace(/\s+/gu, " ").trim();
  for (let title = leadingTitle.exec(rest); title; title = leadingTitle.exec(rest)) {
    const after = rest.slice(title[0].length);
    if (after === "" || (/^(?:ông|anh) $/iu.test(title[0]) && restOfName.test(after))) break;
    if (after.split(" ", minWords).length < minWords) break;
    rest = after;
  }
  return rest;
}

/** Normalises a person's name for matching: `normaliseForMatch` without titles. */
export const normalisePersonName = (name: string): string => normaliseForMatch(stripTitles(foldSpelling(name)));

/** Checks that two spellings are the same person's name. */
export const isSameName = (name: string, other: string): boolean =>
  name === other || normalisePersonName(name) === normalisePersonName(other);

/** Normalises a workplace or position for matching. "Hợp tác xã" and "HTX" are equivalent. */
export const normaliseUnitForMatch = (text: string): string => normaliseForMatch(text).replaceAll("hợp tác xã", "htx");

/**
 * Normalises text for search: as for matching, but without diacritics, so that "dak lak" finds "Đắk Lắk". Too coarse to
 * tell people apart.
 */
export const normaliseForSearch = (text: string): string =>
  foldSpelling(text).replace(/\p{M}/gu, "").replaceAll("đ", "d").replaceAll("ƀ", "b").trim();

/** Normalises a person's name for search: `normaliseForSearch` without titles. */
export const normalisePersonForSearch = (name: string): string => normaliseForSearch(stripTitles(foldSpelling(name)));

/** Normalises an organisation's name for search and duplicate detection. "Hợp tác xã" and "HTX" are equivalent. */
export const normaliseUnitName = (name: string): string =>
  normaliseForSearch(name).replaceAll(/\bhop tac xa\b/gu, "htx");

const numberLabel = /^(?:(?:ma so|ma|so|mst|msdn|mshtx|ms|thue|doanh nghiep|htx|dang ky|dkkd)(?![a-z])[\s.:#-]*)+/u;

/**
 * Normalises a registration or tax number: without a label such as "MST", separators, and the leading zeros that a
 * spreadsheet drops.
 */
export const normaliseRegistrationNumber = (number: string): string =>
  normaliseUnitName(number)
    .replace(numberLabel, "")
    .replace(/[^\da-z]/gu, "")
    .replace(/^0+(?=\d)/u, "");

/**
 * Converts a name to a slug: `Cờ thi đua năm 2027` becomes `co-thi-dua-nam-2027`. Empty if the name has no letters or
 * digits.
 */
export const slugify = (name: string): string =>
  normaliseForSearch(name)
    .replaceAll(/[^a-z0-9]+/gu, "-")
    .slice(0, 80)
    .replaceAll(/^-+|-+$/gu, "");

/**
 * Whether two names may be spellings of one name: they match, or one is the other typed without any accents. "Dong Phu"
 * may be "Đông Phú"; "Đồng Phú" is not.
 */
export function mayBeSameSpelling(name: string, other: string): boolean {
  const [a, b] = [normaliseUnitForMatch(name), normaliseUnitForMatch(other)];
  const isUnaccented = (text: string): boolean => text === normaliseForSearch(text);
  return a === b || ((isUnaccented(a) || isUnaccented(b)) && normaliseUnitName(name) === normaliseUnitName(other));
}

/**
 * Returns the id of the record with this name, or else a free slug. A slug drops accents, so a different name with the
 * same slug gets a suffix: `cum-dong`, `cum-dong-2`.
 */
export function idForName(name: string, records: readonly { readonly id: string; readonly name: string }[]): string {
  const slug = slugify(name);
  if (slug === "") return "";
  const named = records.find((record) => mayBeSameSpelling(record.name, name));
  if (named) return named.id;
  let id = slug;
  for (let suffix = 2; records.some((record) => record.id === id); suffix += 1)
    id = `${slug.slice(0, 76).replace(/-$/u, "")}-${suffix}`;
  return id;
}

/** Splits text into the words that a search compares. "Sỹ" and "Sĩ" are one word. */
export function toSearchWords(text: string): string[] {
  return (
    normaliseUnitName(text)
      .replaceAll("y", "i")
      .match(/[\p{L}\d]+/gu) ?? []
  );
}

/** Joins the words, because a caller's "Poko" or "Mgar" does not say where "Pô Kô" or "M'gar" divides. */
export const toSearchKey = (text: string): string => toSearchWords(text).join("");

/**
 * Whether a search finds a text: the text contains the query, or has all its words in any order, however they are
 * spaced. Accents, case and a title before the query are ignored, and "HTX" is "Hợp tác xã".
 */
export function matchesSearch(text: string, query: string): boolean {
  const name = stripTitles(query);
  if (normaliseUnitName(text).includes(normaliseUnitName(name))) return true;
  const [words, wanted] = [toSearchWords(text), toSearchWords(name)];
  const runs = new Set(words.flatMap((_, start) => listRunsFrom(words, start)));
  const matchedCounts = new Set([0]);
  for (const start of matchedCounts)
    for (const [index, run] of listRunsFrom(wanted, start).entries())
      if (runs.has(run)) matchedCounts.add(start + index + 1);
  return wanted.length > 0 && matchedCounts.has(wanted.length);
}

const maxJoinedWords = 8;

/** From "cu m gar": "cu", "cum" and "cumgar". */
const listRunsFrom = (words: readonly string[], start: number): string[] =>
  words.slice(start, start + maxJoinedWords).map((_, index, run) => run.slice(0, index + 1).join(""));

/** Ignores the rank, spaces and punctuation: "TP.HCM" is "Thành phố Hồ Chí Minh". */
export const normaliseProvince = (text: string): string =>
  normaliseForSearch(text)
    .replace(/^(?:tinh |thanh pho |t\.?p)/u, "")
    .replaceAll(/[^a-z\d]/gu, "")
    .replace(/^hcm$/u, "hochiminh");
