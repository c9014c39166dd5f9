// @module-tag premerge
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { wordMerit } from "#schemas/rules/wording/merit-wording.rules.ts";
import { wordNominee } from "#schemas/rules/wording/nominee-wording.rules.ts";
import { upperFirst } from "#schemas/values/letter-case.ts";
import { normaliseForMatch } from "#schemas/values/normalise-text.ts";
import { aPerson, aTeam, units } from "./sample-units.ts";

const options = { numRuns: 1000, seed: 7 };

/** No rule may remove a word of these. */
const kept = [
  "Giám đốc",
  "kế toán",
  "Thủ quỹ",
  "Cán bộ ngân quỹ",
  "kiêm Bí thư Chi bộ",
  "xã viên",
  "Tỉnh ủy viên",
  "Quỹ khuyến học",
  "Công ty Sao Mai",
  "tại Quy Nhơn",
  "Chi nhánh 2",
  "của",
];
/** A unit's name or an address, which the rules may remove. */
const removable = [
  "HTX",
  "Hợp tác xã Tân Lập",
  "HTXNN Thuỷ Hoà",
  "QTDND",
  "Quỹ TDND Bồng Sơn",
  "LHHTX",
  "Liên minh HTX tỉnh",
  "xã Ia Băng",
  "huyện Phù Cát",
  "tỉnh Gia Lai",
  "TP. Pleiku",
];

/** A registered name may end in a place or a short name, which look like what the rules remove. */
const aNameEnding = fc
  .tuple(
    fc.constantFrom("Gia Lai", "tỉnh Gia Lai", "xã Ia Băng", "TP. Pleiku", "HTX Tân Lập", "Số 1"),
    fc.constantFrom(" #", " - #", "–#", ", #", " (#)"),
  )
  .map(([ending, shape]) => shape.replace("#", ending));
const aGeneratedUnit = fc
  .tuple(
    fc.constantFrom(...Object.values(units)),
    fc.constantFrom(0, 2),
    fc.array(aNameEnding, { minLength: 1, maxLength: 2 }),
  )
  .map(([unit, replacedWords, endings]) => {
    const words = unit.name.split(" ");
    return { ...unit, name: words.slice(0, words.length - replacedWords).join(" ") + endings.join("") };
  });
const aUnit = fc.oneof(fc.constantFrom(...Object.values(units)), aGeneratedUnit);
const aSpelling = fc.constantFrom<(text: string) => string>(
  (text) => text,
  (text) => text.normalize("NFD"),
  (text) => text.toUpperCase(),
  (text) => text.toLowerCase(),
);
const aPart = fc.tuple(
  fc.constantFrom(...kept, ...removable),
  fc.constantFrom(" ", " ", ", ", " ,  ", " - ", " (", ") ", ". "),
);
const aText = fc.tuple(fc.array(aPart, { minLength: 1, maxLength: 6 }), aSpelling).map(([parts, spell]) => ({
  typed: spell(parts.flat().join("")),
  keptWords: parts.flatMap(([part]) => (kept.includes(part) ? listWords(part) : [])),
}));

const listWords = (text: string): string[] => normaliseForMatch(text).match(/[\p{L}\d]+/gu) ?? [];

/** Returns the words that do not stand in the text in this order. */
function listLost(words: readonly string[], text: string): string[] {
  const lost = [...words];
  for (const word of listWords(text)) if (word === lost[0]) lost.shift();
  return lost;
}

it("removes nothing from a post but a unit's name or an address", async () => {
  await fc.assert(
    fc.property(aText, aUnit, ({ typed, keptWords }, unit) => {
      expect(listLost(keptWords, wordNominee(aPerson(typed), unit).position ?? "")).toEqual([]);
    }),
    options,
  );
});

it("keeps a unit's whole name at the end of a post", async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...kept), aUnit, (post, unit) => {
      const position = `${upperFirst(post)} ${unit.name}`;

      expect(wordNominee(aPerson(position), unit)).toMatchObject({ position, workplace: undefined });
    }),
    options,
  );
});

it("completes a begun name that the post cannot do without", async () => {
  const kinds: Record<string, string> = {
    cooperative: "HTX",
    "credit-fund": "QTDND",
    "cooperative-union": "LHHTX",
    "provincial-alliance": "Liên minh HTX",
  };
  await fc.assert(
    fc.property(aUnit, (unit) => {
      const { position } = wordNominee(aPerson(`Kế toán của ${kinds[unit.kind]}`), unit);

      expect(position).toBe(`Kế toán của ${unit.name}`);
    }),
    options,
  );
});

it("keeps every word of a team and of a name", async () => {
  await fc.assert(
    fc.property(aText, aUnit, ({ typed }, unit) => {
      expect(listWords(wordNominee(aTeam(typed), unit).name)).toEqual(listWords(typed));
      expect(listWords(wordNominee(aPerson("Kế toán", typed), unit).name)).toEqual(listWords(typed));
    }),
    options,
  );
});

it("changes nothing in a nominee that it has worded", async () => {
  await fc.assert(
    fc.property(aText, aUnit, ({ typed }, unit) => {
      const person = wordNominee(aPerson(typed, typed), unit);
      const team = wordNominee(aTeam(typed), unit);

      expect(wordNominee(aPerson(person.position ?? "", person.name), unit)).toEqual(person);
      expect(wordNominee(aTeam(team.name), unit)).toEqual(team);
    }),
    options,
  );
});

it("keeps a merit's words, and changes nothing the second time", async () => {
  const marks = (...all: string[]) => fc.array(fc.constantFrom(...all), { maxLength: 3 }).map((some) => some.join(""));
  await fc.assert(
    fc.property(marks("- ", "1. ", "“", '"', "•"), aText, marks("”", '"', "./.", ";"), (before, { typed }, after) => {
      const merit = wordMerit(before + typed + after);

      expect(listLost(listWords(typed), merit)).toEqual([]);
      expect(wordMerit(merit)).toBe(merit);
    }),
    options,
  );
});
