import { type Language, Line } from "../../../schemas/primitives.ts";

/** A figure as people write it in Vietnam, `1.500,5`, or in English. */
export const figureText = (figure: number, language: Language): string =>
  figure.toLocaleString(language === "vi" ? "vi-VN" : "en-GB", { maximumFractionDigits: 4 });

/** A figure to prefill a field with, in either language: `parseNumber` reads it back unchanged. */
export const figureInput = (figure: number, field: NumberField): string => {
  const text = figure.toLocaleString("vi-VN", { maximumFractionDigits: 12 });
  const read = parseNumber(text, field);
  if (read.kind !== "ambiguous") return text;
  return read.doubt === "comma" ? read.spellings[1] : read.spellings[0];
};

/** What a number field takes. */
export type NumberField =
  /** A whole number; any word may follow: `1.391 thành viên`. */
  | { readonly kind: "count" }
  /** Money in units of 10^exponent đồng; the input may name another unit: `3,2 tỷ`. */
  | { readonly kind: "money"; readonly exponent: number; readonly isRate?: boolean }
  /** Anything else; only the field's own unit may follow. */
  | { readonly kind: "measure"; readonly unit: string };

/** An input with two meanings. */
export type AmbiguousNumber = {
  readonly kind: "ambiguous";
  /** `comma`: thousands or decimals. `unit`: in the field's unit or in đồng. */
  readonly doubt: "comma" | "unit";
  /** An unambiguous way to type each meaning, in that order. */
  readonly spellings: readonly [string, string];
  /** The meaning by Vietnamese convention. Only for text that is already stored. */
  readonly conventional: number;
};

/** The result of reading a number field. */
export type ParsedNumber =
  | { readonly kind: "empty" | "invalid" }
  | { readonly kind: "number"; readonly value: number }
  | AmbiguousNumber;

/** The field for a unit of measure as people name it: `triệu đồng/tháng`, `ha`. */
export const fieldForUnit = (unit: string): NumberField => {
  const { exponent, rest } = splitScale(fold(unit));
  return currency.test(rest) && rest !== ""
    ? { kind: "money", exponent: exponent ?? 0, isRate: rest.includes("/") }
    : { kind: "measure", unit };
};

/** One line of input for a number field. Pasted cells stay apart: `120⇥350` is not `120 350`. */
export const numberInput = (typed: string): string =>
  Line.parse(typed.trim().replace(/(?<=\d) *[\p{Cc}\u2028\u2029][\s\p{Cc}]*(?=\d)/gu, "; "));

/** From here on, a bare amount in a field of millions may have been typed in đồng. Rates, such as wages, are smaller. */
const minInDong = { total: 10_000_000, rate: 10_000 };

/**
 * Reads a number as people type it: `1.234,5`, `1,234.5`, `1 200 000`, `12 tỷ`, `1 tỷ 200 triệu`.
 * A point before three digits separates thousands. `1,500` is ambiguous where decimals are allowed.
 */
export const parseNumber = (typed: string, field: NumberField): ParsedNumber => {
  const input = numberInput(typed);
  if (input === "") return { kind: "empty" };
  const [, sign = "", numeral = "", suffix = ""] =
    /^([-−–+]?) ?(\d(?:[\d.,]| (?=\d))*)(.*)$/u.exec(input) ?? [];
  const unit = parseUnit(fold(suffix), field);
  const negative = sign !== "" && sign !== "+";
  if (!unit || (negative && field.kind === "count")) return { kind: "invalid" };

  const readings = readingsOf(numeral)
    .map((digits) => Number(`${digits}e${unit.exponent}`) + unit.remainder)
    .filter((value) => !unit.whole || Number.isInteger(value))
    .map((value) => shift(negative ? -value : value, field.kind === "money" ? -field.exponent : 0))
    .filter((value) => Math.abs(value) < 1e15);
  // `2,000` people are two thousand, although 2.000 is a whole number too.
  const [value, other] = unit.whole && unit.exponent === 0 ? readings.slice(-1) : readings;
  if (value === undefined) return { kind: "invalid" };
  const missingUnit = suffix === "" ? unitToAdd(other ?? value, field) : undefined;
  if (other !== undefined) {
    const ending = missingUnit === undefined ? suffix : ` ${missingUnit}`;
    const respell = (digits: string) => `${sign}${digits}${ending}`;
    return {
      kind: "ambiguous",
      doubt: "comma",
      spellings: [respell(numeral.replace(",", "")), respell(clearDecimal(numeral))],
      conventional: value,
    };
  }
  if (missingUnit !== undefined) {
    return {
      kind: "ambiguous",
      doubt: "unit",
      spellings: [`${input} ${missingUnit}`, `${input} đồng`],
      conventional: value,
    };
  }
  return { kind: "number", value };
};

/** `1,500` as `1,5` and `1,125` as `1,1250`: only three decimals look like thousands. */
const clearDecimal = (numeral: string): string =>
  numeral.endsWith("0") ? numeral.replace(/,?0+$/u, "") : `${numeral}0`;

/** The field's own unit, if an amount is so large that it needs one. */
const unitToAdd = (amount: number, field: NumberField): string | undefined => {
  if (field.kind !== "money") return undefined;
  const limit = field.isRate === true ? minInDong.rate : minInDong.total;
  return Math.abs(amount) >= limit ? scaleNames[field.exponent] : undefined;
};

/** The field of a figure in an achievement report; money is in millions of đồng. */
export const reportField = ({ money }: { readonly money: boolean }): NumberField =>
  money ? { kind: "money", exponent: 6 } : { kind: "count" };

/**
 * Reads a stored figure of a report. The form stores no ambiguous input, but reports of formats 1
 * and 2 may hold some, which keeps the meaning it was signed with.
 */
export const readNumber = (
  stored: string,
  figure: { readonly money: boolean },
): number | undefined => {
  const read = parseNumber(stored, reportField(figure));
  if (read.kind === "ambiguous") return read.conventional;
  return read.kind === "number" ? read.value : undefined;
};

/** Every meaning of a numeral, in JavaScript notation; the decimal one comes first. */
const readingsOf = (numeral: string): readonly string[] => {
  if (/^\d+$/u.test(numeral)) return [numeral];
  if (/^[1-9]\d{0,2},\d{3}$/u.test(numeral)) {
    return [numeral.replace(",", "."), numeral.replace(",", "")];
  }
  const grouped = /^([1-9]\d{0,2}([., ])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/u.exec(numeral);
  if (grouped) return [`${(grouped[1] ?? "").replaceAll(/\D/gu, "")}.${grouped[3] ?? "0"}`];
  return /^\d+[.,]\d+$/u.test(numeral) ? [numeral.replace(",", ".")] : [];
};

type Unit = {
  /** The power of ten that turns the numeral into đồng, or into the field's unit if it is no money. */
  readonly exponent: number;
  /** The smaller part of `1 tỷ 200 triệu`, in đồng. */
  readonly remainder: number;
  readonly whole: boolean;
};

const parseUnit = (suffix: string, field: NumberField): Unit | undefined => {
  if (field.kind === "measure") {
    const known = suffix === "" || suffix === fold(field.unit);
    return known ? { exponent: 0, remainder: 0, whole: false } : undefined;
  }
  const { exponent, rest } = splitScale(suffix);
  if (field.kind === "count") {
    return changesAmount.test(rest)
      ? undefined
      : { exponent: exponent ?? 0, remainder: 0, whole: true };
  }
  if (currency.test(rest) || (exponent !== undefined && !changesAmount.test(rest))) {
    const inDong = exponent === undefined && /^\p{L}/u.test(rest);
    return { exponent: inDong ? 0 : (exponent ?? field.exponent), remainder: 0, whole: false };
  }
  // `1 tỷ 2` is refused: the second part must name its own scale.
  if (exponent === undefined || !/^\d{1,3} ?\p{L}/u.test(rest)) return undefined;
  const smaller = parseNumber(rest, { kind: "money", exponent: 0 });
  return smaller.kind === "number" && smaller.value < 10 ** exponent
    ? { exponent, remainder: smaller.value, whole: false }
    : undefined;
};

/** Nothing, or the currency; either may be followed by `/tháng`, `một người` and the like. */
const currency = /^(?:đồng|dong|vnđ|vnd|đ|d|₫)?\.?(?: ?\/\D+| ?(?:một|mỗi) \D+)?$/u;

/** What cannot be skipped as a remark after a number: a digit, "and a half", a scale, a foreign currency. */
const changesAmount = /[\d$€]|(?<!\p{L})(?:rưỡi|tỷ|tỉ|triệu|nghìn|ngàn|usd|đô|eur|euro)(?!\p{L})/u;

const scaleWords: readonly (readonly [RegExp, number])[] = [
  [/^(?:t[ỷỉyi]|billion)(?!\p{L})/u, 9],
  [/^(?:tri[ệe]u|tr|million)(?:(?=đ)|(?!\p{L}))\.?/u, 6],
  [/^(?:ngh[ìi]n|ng[àa]n|k|thousand)(?!\p{L})/u, 3],
  [/^trăm(?!\p{L})/u, 2],
];

const scaleNames: Readonly<Record<number, string>> = { 3: "nghìn", 6: "triệu", 9: "tỷ" };

/** Splits leading scale words off; they multiply, as in `nghìn tỷ`. */
const splitScale = (text: string): { readonly exponent?: number; readonly rest: string } => {
  let rest = text;
  let exponent: number | undefined;
  for (const [word, power] of scaleWords.toReversed()) {
    if (!word.test(rest)) continue;
    exponent = (exponent ?? 0) + power;
    rest = rest.replace(word, "").trim();
  }
  return exponent === undefined ? { rest } : { exponent, rest };
};

const fold = (text: string): string => text.normalize("NFC").toLowerCase().trim();

/** Multiplies by a power of ten without a binary rounding error. */
const shift = (value: number, places: number): number => {
  const [digits = "", exponent = ""] = value.toExponential().split("e");
  return Number(`${digits}e${Number(exponent) + places}`);
};
