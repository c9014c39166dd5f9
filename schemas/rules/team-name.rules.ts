import { normaliseForSearch, normaliseUnitForMatch, normaliseUnitName } from "../values/normalise-text.ts";
import { namesTeam } from "../values/person-name.ts";
import { findUnitKind } from "./wording/unit-kinds.rules.ts";

/** These say "all the people of", before the name of a unit as well as a team's. */
const staffWords = [
  "tập thể",
  "toàn thể",
  "cơ quan",
  "cán bộ",
  "thành viên",
  "xã viên",
  "(?:công )?nhân viên",
  "công nhân",
  "công chức",
  "viên chức",
  "người lao động",
  "cb-?c?nv",
  "và",
].join("|");

/** "Và" and "Va" are family names too. */
const leadingStaffWords = new RegExp(
  `^(?!v[àa] )(?:(?:${staffWords}|${normaliseForSearch(staffWords)})[\\s,:&\\p{Pd}]+)+`,
  "iu",
);

export const withoutStaffWords = (name: string): string => name.normalize("NFC").replace(leadingStaffWords, "");

const splitClauses = (name: string): string[] => withoutStaffWords(name).split(/ ?[,(–] ?| - /u);

/**
 * Whether a collective's name is that of a team within the unit that has had `unitNames`. Teams have names of any kind,
 * so the test is for the unit: one of its names, or another wording that begins with its kind, such as "HTX".
 */
export function isTeamName(name: string, unitNames: readonly string[]): boolean {
  const knownNames = unitNames.map(normaliseUnitName);
  const wordings = [name, withoutStaffWords(name)].map(normaliseUnitName);
  if (knownNames.some((known) => wordings.includes(known))) return false;
  if (hasTeamWord(name, unitNames)) return true;

  const [opening = ""] = splitClauses(name);
  const kind = findUnitKind(opening);
  if (kind === undefined) return !knownNames.some((known) => isNameOrItsEnd(normaliseUnitName(opening), known));

  if (kind === "lmhtx" && namesOtherAlliance(normaliseUnitName(opening), knownNames)) return true;

  const ownKinds = unitNames.flatMap((known) => findUnitKind(known) ?? []);
  return ownKinds.length > 0 && !ownKinds.includes(kind);
}

/** An alliance may commend another province's, whose award is then recorded with it. */
function namesOtherAlliance(wording: string, unitNames: readonly string[]): boolean {
  const locality = wording.replace(/^(?:(?:lien minh|lmhtx|lm|cac|htx|tinh|thanh pho|tp)\b\.? ?)+/u, "");
  return !unitNames.some((name) => name.includes(locality));
}

/** "Nam Yang" is short for "HTX Nam Yang". */
const isNameOrItsEnd = (wording: string, unitName: string): boolean => ` ${unitName}`.endsWith(` ${wording}`);

/** In a town, "tổ 5" and "tổ dân phố" are parts of an address. */
const townQuarter = /^tổ (?:dân phố|\d)/iu;

/** Whether a clause of the name begins like a team's, as in "Tổ đóng gói" and "HTX Nam Yang - Tổ đóng gói". */
export function hasTeamWord(name: string, unitNames: readonly string[]): boolean {
  const [first = "", ...others] = splitClauses(name);
  const clauses = [first, ...others.filter((clause) => !townQuarter.test(clause))];
  return clauses.some((clause) => {
    const kind = findUnitKind(clause);
    // A "tổ hợp tác" is either the registered unit or a team of another kind of unit.
    if (kind === "tht") return !unitNames.some((known) => findUnitKind(known) === kind);
    return kind === undefined && namesTeam(clause);
  });
}

/** Equal for two wordings of one team, which may or may not add the name of its unit. */
export function toTeamKey(name: string, unitNames: readonly string[]): string {
  const longestFirst = unitNames.map(normaliseUnitForMatch).toSorted((a, b) => b.length - a.length);
  const wording = normaliseUnitForMatch(withoutStaffWords(name));
  const withoutUnit = longestFirst.reduce((rest, unit) => rest.replace(unit, ""), wording);
  const words = withoutUnit.match(/[\p{L}\p{N}]+/gu) ?? [];
  return withoutOwnProvince(words.join(" ").replace(/ (?:thuộc|của)$/u, ""), longestFirst);
}

/** A decision may complete an alliance's "Hội Nông dân tỉnh" with the province that ends the alliance's name. */
function withoutOwnProvince(wording: string, unitNames: readonly string[]): string {
  const [, body, locality = ""] = /^(.+ (?=tỉnh |thành phố ))(.+)$/u.exec(wording) ?? [];
  if (body === undefined || !unitNames.some((name) => name.endsWith(` ${locality}`))) return wording;
  return body + (locality.startsWith("tỉnh") ? "tỉnh" : "thành phố");
}
