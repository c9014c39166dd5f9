/** A text as people search for it: small letters without marks, so that "dak lak" finds "Đắk Lắk". */
export const plainText = (text: string): string =>
  text
    .normalize("NFD")
    .replaceAll(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll("đ", "d")
    .replaceAll(/\s+/gu, " ")
    .trim();

/** What a unit is called, whether or not “hợp tác xã” is written out: by this it is found, and two are one. */
export const bareName = (name: string): string =>
  plainText(name).replaceAll(/\bhop tac xa\b/gu, "htx");

/** A readable identifier out of a name: `Cờ thi đua năm 2027` is `co-thi-dua-nam-2027`; empty without letters. */
export const slugOf = (name: string): string =>
  plainText(name)
    .replaceAll(/[^a-z0-9]+/gu, "-")
    .slice(0, 80)
    .replaceAll(/^-+|-+$/gu, "");
