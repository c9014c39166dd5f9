/**
 * Normalises text for search: lower case without diacritics, so that "dak lak" matches "Đắk Lắk".
 */
export const normaliseForSearch = (text: string): string =>
  text
    .normalize("NFD")
    .replaceAll(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll("đ", "d")
    .replaceAll(/\s+/gu, " ")
    .trim();

/**
 * Normalises an organisation's name for search and duplicate detection. "Hợp tác xã" and "HTX" are
 * equivalent.
 */
export const normaliseUnitName = (name: string): string =>
  normaliseForSearch(name).replaceAll(/\bhop tac xa\b/gu, "htx");

/**
 * Converts a name to a slug: `Cờ thi đua năm 2027` becomes `co-thi-dua-nam-2027`. Empty if the name
 * has no letters or digits.
 */
export const slugify = (name: string): string =>
  normaliseForSearch(name)
    .replaceAll(/[^a-z0-9]+/gu, "-")
    .slice(0, 80)
    .replaceAll(/^-+|-+$/gu, "");
