import type { Organisation } from "#schemas/registry/registry.ts";
import { findUnitKind } from "#schemas/rules/wording/unit-kinds.rules.ts";
import { normaliseUnitName } from "#schemas/values/normalise-text.ts";
import type { UnitFinder } from "./find-units.rules.ts";
import { abbreviateUnitName } from "./unit-spelling.rules.ts";

/** A unit's name within a text. `units` is empty if the registry lacks it. */
export type Mention = { readonly name: string; readonly units: readonly Organisation[] };

/** One of the posts in a text, as it is `written` and without its unit. */
export type Workplace = { readonly written: string; readonly post: string; readonly mention?: Mention };

const postWords = String.raw`(?:(?:kiêm|nguyên|phó|tổng) )*(?:giám đốc|p?gđ|p?ct|chủ (?:tịch|nhiệm)|bí thư|thư ký|kế toán|kiểm soát|thủ (?:quỹ|kho)|(?:tổ |đội )?trưởng|phó (?:phòng|ban)|chánh văn phòng|(?:thành|xã|hội|ủy|uỷ|nhân|chuyên|kỹ thuật) viên|cán bộ|công (?:nhân|chức)|lái xe)(?!\p{L})`;
const postLead = new RegExp(`^${postWords}`, "iu");
const beforeNextPost = new RegExp(String.raw`(?:[,;]| [-–]) ?(?=${postWords})|,? (?=kiêm )`, "iu");

export const beginsWithPost = (text: string): boolean => postLead.test(text);

/** Without its accent, "Quỹ" is also the given name Quý. */
export const beginsLikeUnit = (text: string): boolean =>
  findUnitKind(text) !== undefined && !/^qu[yýỳỷỵ](?! t[ií]n d| td)/iu.test(text);

/** The employers of the outsiders whom an alliance usually commends. */
export const beginsLikeBody = (text: string): boolean =>
  /^(?:ubnd|hđnd|(?:ủy|uỷ) ban|(?:đảng|tỉnh|huyện|thành) (?:ủy|uỷ)|ngân hàng|chi cục|hội (?:nông dân|liên hiệp|lhpn|phụ nữ|cựu))(?!\p{L})/iu.test(
    text,
  ) || /^Sở \p{Lu}/u.test(text);

/** Longer than a post with its unit and address. It limits the endings that are looked up. */
const maxWorkplaceChars = 300;

/** Splits "Giám đốc HTX Ao Sen, Ủy viên BCH Liên minh HTX tỉnh" into its posts, and finds the unit of each. */
export function readWorkplaces(text: string, findUnits: UnitFinder): Workplace[] {
  if (text === "") return [];
  if (text.length > maxWorkplaceChars) return [{ written: text, post: text }];
  const parts = findUnits(text).length > 0 ? [text] : text.split(beforeNextPost);
  return parts.filter((part) => part !== "").map((part) => readWorkplace(part, findUnits));
}

const wordStart = /(?<=^|[\s,;:/(–-])[\p{L}\d]/gu;
const linkToUnit = /(?:(?:^| )(?:của|tại|(?:trực )?thuộc))?[\s,;:/(–-]*$/iu;

/** The unit is the longest ending that the registry has, or else the first that begins like a unit's name. */
export function readWorkplace(written: string, findUnits: UnitFinder): Workplace {
  const text = withoutEndMarks(written.slice(0, maxWorkplaceChars));
  const endings = [...text.matchAll(wordStart)]
    .map(({ index }) => ({ before: text.slice(0, index), name: text.slice(index) }))
    // "Thủ quỹ" is no credit fund.
    .filter(({ before, name }) => !(/(?:thủ|thu|ngân) $/iu.test(before) && /^qu[ỹy] /iu.test(name)));

  const first = endings.find(({ name }) => isUnitName(name));
  const registered = endings.find(({ name }) => findUnits(name).length > 0);
  const isWhole = registered && !(first && continuesName(first.name, registered.name));
  const ending = isWhole ? registered : (first ?? endings.find(({ name }) => beginsLikeBody(name)));
  if (!ending) return { written, post: text };

  const { before, name } = ending;
  return { written, post: before.replace(linkToUnit, ""), mention: { name, units: findUnits(name) } };
}

/** "Giám đốc HTX" names no unit, but "Kế toán Liên minh" may. */
const isUnitName = (text: string): boolean =>
  beginsLikeUnit(text) && !/^(?:htx|lh ?htx|qtdnd|tht|quỹ|công ty)$/u.test(abbreviateUnitName(text));

/** "Liên hiệp HTX Nam Yang" is another unit than "HTX Nam Yang", and "HTX Hương sen" is not the unit with the id "sen". */
function continuesName(name: string, ending: string): boolean {
  const start = name.slice(0, Math.max(0, name.length - ending.length));
  // The alliance has a "Quỹ Hỗ trợ" and a "Phòng HTX nông nghiệp" of its own.
  const isCooperative = /^(?:htx|lhhtx|qtdnd) /u.test(abbreviateUnitName(start)) && / \p{Lu}\p{Ll}/u.test(start);
  return isCooperative || /^(?:lien hiep(?: cac)?|lh)$/u.test(normaliseUnitName(start));
}

/** A post and its unit may stand in brackets, or end with a full stop. */
const withoutEndMarks = (text: string): string =>
  text.replace(/(?<=\((?:[^()]* )?(?:HTX|xã|Quỹ|QTD)[^()]*)\)$|\.$/u, "");
