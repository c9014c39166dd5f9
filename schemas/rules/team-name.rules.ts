import { normaliseUnitForMatch, normaliseUnitName } from "../values/normalise-text.ts";
import { namesTeam } from "../values/person-name.ts";

/** How the name of each kind of unit begins, without accents. */
const unitKinds = [
  /^htx\b/u,
  /^(?:lien hiep|lh ?htx)\b/u,
  /^(?:lien minh|lm ?htx)\b/u,
  /^(?:quy|qtd(?:nd)?)\b/u,
  /^(?:cong ty|cty)\b/u,
];

const findUnitKind = (name: string) => unitKinds.find((kind) => kind.test(normaliseUnitName(name)));

/** "Tập thể" may stand before the name of a unit as well as a team's. */
const withoutCollectiveWord = (name: string): string => name.normalize("NFC").replace(/^tập thể /iu, "");

/**
 * Whether a collective's name is that of a team within the unit that has had `unitNames`. Teams have names of any
 * kind, so the test is for the unit: one of its names, or another wording that begins with its kind, such as "HTX".
 */
export function isTeamName(name: string, unitNames: readonly string[]): boolean {
  const bare = withoutCollectiveWord(name);
  const wordings = [name, bare].map(normaliseUnitName);
  if (unitNames.some((known) => wordings.includes(normaliseUnitName(known)))) return false;

  const kind = findUnitKind(bare);
  if (kind === undefined || hasTeamWord(name)) return true;

  const ownKinds = unitNames.flatMap((known) => findUnitKind(known) ?? []);
  return ownKinds.length > 0 && !ownKinds.includes(kind);
}

/** In a town, "tổ 5" and "tổ dân phố" are parts of an address. */
const townQuarter = /^tổ (?:dân phố|\d)/iu;

/** Whether a clause of the name begins like a team's, as in "Tổ đóng gói" and "HTX Nam Yang - Tổ đóng gói". */
export function hasTeamWord(name: string): boolean {
  const [first = "", ...others] = withoutCollectiveWord(name).split(/ ?[,(–] ?| - /u);
  const clauses = [first, ...others.filter((clause) => !townQuarter.test(clause))];
  return clauses.some((clause) => namesTeam(clause) && findUnitKind(clause) === undefined);
}

/** Equal for two wordings of one team, which may or may not add the name of its unit. */
export function toTeamKey(name: string, unitNames: readonly string[]): string {
  const longestFirst = unitNames.map(normaliseUnitForMatch).toSorted((a, b) => b.length - a.length);
  const wording = normaliseUnitForMatch(withoutCollectiveWord(name));
  const withoutUnit = longestFirst.reduce((rest, unit) => rest.replace(unit, ""), wording);
  const words = withoutUnit.match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.join(" ").replace(/ (?:thuộc|của)$/u, "");
}
