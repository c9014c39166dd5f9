import { unitKinds } from "#schemas/rules/wording/unit-kinds.rules.ts";
import { normaliseForMatch, normaliseForSearch } from "#schemas/values/normalise-text.ts";

/** Each abbreviation has one meaning here, or two trades that are written out would become equal. */
const trades = {
  nn: ["nông nghiệp"],
  dv: ["dịch vụ"],
  tm: ["thương mại"],
  sx: ["sản xuất"],
  kd: ["kinh doanh"],
  vt: ["vận tải"],
  xd: ["xây dựng"],
  th: ["tổng hợp"],
  cnc: ["công nghệ cao"],
  ttcn: ["tiểu thủ công nghiệp"],
};

const spellings = { ...unitKinds, ...trades };

const abbreviations = new Map(
  Object.entries(spellings).flatMap(([short, written]) =>
    written.flatMap((one) => [normaliseForMatch(one), normaliseForSearch(one)]).map((one) => [one, short] as const),
  ),
);

const longestFirst = (texts: Iterable<string>): string => [...texts].toSorted((a, b) => b.length - a.length).join("|");
const writtenOut = new RegExp(`(?<!\\S)(?:${longestFirst(abbreviations.keys())})(?!\\S)`, "gu");
const abbreviation = new RegExp(longestFirst(Object.keys(spellings)), "gu");
const joinedAbbreviations = new RegExp(`(?<!\\S)(?:${abbreviation.source}){2,6}(?!\\S)`, "gu");

/** A province has few alliances, so that kind does tell units apart. */
export const isCommonWord = (word: string): boolean =>
  (Object.hasOwn(spellings, word) && word !== "lmhtx") || ["xa", "tinh"].includes(word);

const placeRank = String.raw`(?:xã|phường|thị trấn|thị xã|huyện|thành phố|tp\.?)`;
const villageRank = "(?:thôn|làng|ấp|buôn|bản|xóm|khóm|khu phố|tổ dân phố)";
const placeName = String.raw`(?: [\p{L}\d'’]+){1,3}`;
const address = new RegExp(
  String.raw`(?:, ?| [-–] | ?\()(?:${villageRank}${placeName}, ?)?${placeRank}${placeName}(?:, ?(?:${placeRank}|tỉnh)${placeName})*[).]?$`,
  "iu",
);
const laterFate = / ?\((?:nay là [^()]+|đã (?:giải thể|sáp nhập)[^()]*)\)?$/iu;

const rankedPlace = new RegExp(
  String.raw`^(?:${placeRank}|quận|tỉnh)(?! (?:viên|hội|ủy|uỷ|đoàn|đội)(?!\S))${placeName}$`,
  "iu",
);
/** These ranks are everyday words too, as in "Bản lĩnh", so the name after them needs a capital. */
const smallPlace =
  /^(?:(?:[Tt]hôn|[Ll]àng|[Ấấ]p|[Bb]uôn|[Bb]ản|[Xx]óm|[Kk]hóm|[Kk]hu phố|[Tt]ổ dân phố|[Đđ]ường|TDP|TT|TX) |(?:X|P|H|Q|TT|TX|TP)\. ?)[\p{Lu}\d]\S*(?: [\p{Lu}\d]\S*){0,3}$/u;
const streetNumber = /^(?:[Ss]ố (?:nhà )?)?\d+\S*(?: đường)?(?: \p{Lu}\S*){2,4}$|^(?:[Ss]ố (?:nhà )?)\d+\S*$/u;

/** Whether a text opens with a place and its rank, such as "xã An Lạc, huyện Chư Sê", or with a house number. */
export function isAddress(text: string): boolean {
  const [first = ""] = text.normalize("NFC").split(/ ?[,;(]| [-–] |\.$| (?=(?:xã|phường|huyện|tỉnh) \p{Lu})/u);
  return [rankedPlace, smallPlace, streetNumber].some((pattern) => pattern.test(first));
}

/** Removes an address, or what became of the unit, from the end of its name. */
export const dropUnitRemark = (text: string): string =>
  text.normalize("NFC").replace(laterFate, "").replace(address, "");

/**
 * Gives one spelling to a unit's name, whether its kind and trades are abbreviated or not: `HTXNN & DV Ao Sen` and
 * `Hợp tác xã nông nghiệp dịch vụ Ao Sen` are equal. A name that lacks its trade is another name.
 */
export function abbreviateUnitName(name: string): string {
  const words = normaliseForMatch(name)
    .replace(/^h\.t\.x\b/u, "htx")
    .replaceAll(/[.,&"/()]|(?<= )v[àa](?= )/gu, " ")
    .replaceAll(/ +/gu, " ")
    .trim();
  return words
    .replaceAll(writtenOut, (written) => abbreviations.get(written) ?? written)
    .replaceAll(joinedAbbreviations, (joined) => joined.match(abbreviation)?.join(" ") ?? joined);
}
