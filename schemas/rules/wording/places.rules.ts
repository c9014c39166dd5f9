import { formatLegacyLocality, namesLocality, stripCityPrefix, stripRank } from "../../values/province-name.ts";
import {
  containsWords,
  isCapitalised,
  isOneOf,
  isPostWord,
  splitWords,
  startsClause,
  type Word,
} from "./words.rules.ts";

export const isProvinceRank = isOneOf("tỉnh tp");
const isLocalRank = isOneOf("xã phường tt tx huyện quận");
const isVillageRank = isOneOf("thôn làng ấp buôn bản xóm khóm kp tdp");
/** As in `P. Hội Thương`. */
const isRankInitial = isOneOf("x p h q t");

export const isRank = (word: Word | undefined): boolean => isProvinceRank(word) || isLocalRank(word);

const startsPlace = (word: Word | undefined): boolean => isRank(word) || isVillageRank(word) || isRankInitial(word);

/** A place with its rank, such as `xã Tuy Phước`, or without one. */
type Place = { readonly rank: Word | undefined; readonly name: readonly Word[] };

function splitPlaces(words: readonly Word[]): Place[] {
  const places: { rank: Word | undefined; name: Word[] }[] = [];
  for (const word of words) {
    const last = places.at(-1);
    // `Buôn` is part of the name in `phường Buôn Hồ`.
    const continues = last && !startsClause(word) && (last.name.length === 0 || !startsPlace(word));
    if (continues) last.name.push(word);
    else places.push(startsPlace(word) ? { rank: word, name: [] } : { rank: undefined, name: [word] });
  }
  return places;
}

/** Whether the words are only places that the registered address has too, under any rank. */
export const repeatsAddress = (words: readonly Word[], registered: readonly Word[]): boolean =>
  splitPlaces(words).every(({ name }) => containsWords(registered, name));

/** Whether the words are only an address, and one that the unit may have had. */
export const mayBeOwnAddress = (words: readonly Word[], registered: readonly Word[]): boolean =>
  splitPlaces(words).every(
    (place) => containsWords(registered, place.name) || (hasShapeOfPlace(place) && !isCentralCity(place)),
  );

/** As in `Buôn Ma Thuột`. A longer run may hide a remark. */
const maxPlaceWords = 3;

function hasShapeOfPlace({ rank, name }: Place): boolean {
  if (!rank || name.length === 0 || name.some(isPostWord)) return false;
  // Other ranks are everyday words too, so they need a capital after them.
  return name.every(isCapitalised) ? name.length <= maxPlaceWords : isRank(rank) && name.length === 2;
}

/** No city was merged into a province, so another city is never a unit's former address. */
function isCentralCity({ name }: Place): boolean {
  const written = name.map(({ key, text }) => (key === "hcm" ? "Hồ Chí Minh" : text)).join(" ");
  return formatLegacyLocality(written).startsWith("thành phố");
}

/** `Tỉnh ủy`, `Tỉnh đoàn` and `Tỉnh hội` are bodies, and a `tỉnh lộ` is a road. */
const formsCompound = isOneOf("ủy đoàn hội lộ");

/** Whether the words name the given province, or any other with its rank. */
export function namesProvince(words: readonly Word[], province: string): boolean {
  const own = splitWords(stripCityPrefix(province));
  return words.some((word, index) => {
    const next = words.slice(index + 1);
    if (containsWords(words.slice(index, index + own.length), own)) return !isLocalRank(words[index - 1]);
    return isProvinceRank(word) && startsWithProvinceName(word, next);
  });
}

/** Completes `UBND tỉnh` with the province that would follow it. A `thành phố` in a province is another place. */
export function completeClosingRank(post: string, locality: string): string {
  const [last, rank] = [splitWords(post).at(-1), splitWords(locality)[0]];
  const endsInRank = last !== undefined && last.key === rank?.key && post.endsWith(last.text);
  return endsInRank && !namesLocality(post, locality) ? `${post} ${stripRank(locality)}` : post;
}

function startsWithProvinceName(rank: Word, words: readonly Word[]): boolean {
  const name = words.slice(0, 2);
  if (rank.key === "tp") return isCentralCity({ rank, name }) || isCentralCity({ rank, name: name.slice(0, 1) });
  const isNameWord = (word: Word) => isCapitalised(word) && !startsClause(word) && !isPostWord(word);
  return name.length === 2 && name.every(isNameWord) && !formsCompound(name[0]);
}
