import { normaliseProvince, toSearchWords } from "../../../schemas/values/normalise-text.ts";

export type NameSearch = { readonly name: string; readonly province: string | undefined };

/** A comma may also stand within a name, so only a known province after it is split off. */
const placePattern = /^(?<name>.+)(?:[,·]|\s[ởo]\s)(?<place>.+)$/iu;

export const mayNameProvince = (text: string): boolean => placePattern.test(text.normalize("NFC"));

export const isUnitName = (text: string): boolean => toSearchWords(text).includes("htx");

/** Reads a name as pages print it: "HTX Pô Kô, Kon Tum" or "Lê Thị Lan (Kế toán)". */
export function parseNameSearch(text: string, provinces: readonly string[]): NameSearch {
  const { name = "", place = "" } = placePattern.exec(text.normalize("NFC"))?.groups ?? {};
  const province = provinces.find((one) => normaliseProvince(one) === normaliseProvince(place));
  const label = (province === undefined ? text : name).trim();
  const bare = label.replace(/(?<=\S)\s*\(.*\)$/u, "");
  // Brackets after a unit's name are part of it.
  return { name: isUnitName(bare) ? label : bare, province };
}
