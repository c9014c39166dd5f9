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

const placeRank = String.raw`(?:xã|phường|thị trấn|thị xã|huyện|thành phố|tp\.?)`;
const placeName = String.raw`(?: [\p{L}\d'’]+){1,3}`;
const address = new RegExp(
  String.raw`(?:, ?| [-–] | ?\()${placeRank}${placeName}(?:, ?(?:${placeRank}|tỉnh)${placeName})*[).]?$`,
  "iu",
);
const laterFate = / ?\((?:nay là [^()]+|đã (?:giải thể|sáp nhập)[^()]*)\)?$/iu;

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
