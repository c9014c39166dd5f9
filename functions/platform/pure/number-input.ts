import type { OutlineFigure } from "#schemas/catalogue/documents/outline-parts.ts";
import { type Language, Line } from "#schemas/primitives.ts";
import { findRatePeriod, meansWorkingDays, type TimeUnit } from "./time-units.ts";

/** Formats a number for display: `1.500,5` in Vietnamese, `1,500.5` in English. */
export const formatFigure = (figure: number, language: Language): string =>
  figure.toLocaleString(language === "vi" ? "vi-VN" : "en-GB", { maximumFractionDigits: 4 });

/** Formats a number to prefill a field in either language, so that `parseNumber` reads it back unchanged. */
export function formatFigureForInput(figure: number, field: NumberField): string {
  const text = figure.toLocaleString("vi-VN", { maximumFractionDigits: 12 });
  const parsed = parseNumber(text, field);
  if (parsed.kind !== "ambiguous") return text;
  return parsed.doubt === "comma" ? parsed.spellings[1] : parsed.spellings[0];
}

export type NumberField =
  /** A whole number; any word may follow: `1.391 thành viên`. */
  | { readonly kind: "count" }
  /** A whole number of working days: `15 ngày làm việc`. */
  | { readonly kind: "days" }
  /** Money in units of 10^exponent đồng; the input may name another unit: `3,2 tỷ`. */
  | {
      readonly kind: "money";
      readonly exponent: number;
      readonly isRate?: boolean;
      readonly period?: TimeUnit | undefined;
    }
  /** Any other quantity. Only the field's own unit may follow. */
  | { readonly kind: "measure"; readonly unit: string };

/** Number input that has two possible meanings. */
type AmbiguousNumber = {
  readonly kind: "ambiguous";
  /** `comma`: thousands or decimals. `unit`: in the field's unit or in đồng. */
  readonly doubt: "comma" | "unit";
  /** An unambiguous way to type each meaning, in that order. */
  readonly spellings: readonly [string, string];
  /** The meaning by Vietnamese convention. Only for text that is already stored. */
  readonly conventional: number;
};

/** Input such as weeks for days, or a yearly wage for a monthly one. */
type OtherTimeUnit = { readonly kind: "other-time-unit"; readonly expected: TimeUnit | "working-days" };

export type ParsedNumber =
  | { readonly kind: "empty" | "invalid" }
  | { readonly kind: "number"; readonly value: number }
  | MisleadingNumber;

/** Input that looks like a number, but would be stored with a meaning that its author may not intend. */
export type MisleadingNumber = AmbiguousNumber | OtherTimeUnit;

export const isMisleading = (parsed: ParsedNumber): parsed is MisleadingNumber =>
  parsed.kind === "ambiguous" || parsed.kind === "other-time-unit";

/** Returns the kind of number field for a unit of measure, such as `triệu đồng/tháng` or `ha`. */
export function fieldForUnit(unit: string): NumberField {
  const { exponent, rest } = splitScale(normaliseUnit(unit));
  return currencyPattern.test(rest) && rest !== ""
    ? { kind: "money", exponent: exponent ?? 0, isRate: rest.includes("/"), period: findRatePeriod(rest) }
    : { kind: "measure", unit };
}

/** Normalises a number field's input to one line. Pasted cells stay separate: `120⇥350` does not become `120 350`. */
export const normaliseNumberInput = (formInput: string): string =>
  Line.parse(formInput.trim().replace(cellGapPattern, "; "));

const cellGapPattern = /(?<=\d)(?: *[\p{Cc}\u2028\u2029][\s\p{Cc}]*| {2,})(?=\d)/gu;

/**
 * An amount this large without a unit may have been entered in đồng rather than millions. Rates, such as wages, have a
 * lower threshold.
 */
const dongThresholds = { total: 10_000_000, rate: 10_000 };

/**
 * Parses a number as users type it: `1.234,5`, `1,234.5`, `1 200 000`, `12 tỷ`, `1 tỷ 200 triệu`. A point before three
 * digits separates thousands. `1,500` is ambiguous where decimals are allowed.
 */
export function parseNumber(formInput: string, field: NumberField): ParsedNumber {
  const input = normaliseNumberInput(formInput);
  if (input === "") return { kind: "empty" };

  const [, sign = "", numeral = "", suffix = ""] = /^([-−–+]?) ?(\d(?:[\d.,]| (?=\d))*)(.*)$/u.exec(input) ?? [];
  return findOtherTimeUnit(suffix, field) ?? interpretNumber({ input, sign, numeral, suffix }, field);
}

function findOtherTimeUnit(suffix: string, field: NumberField): OtherTimeUnit | undefined {
  if (field.kind === "days" && !meansWorkingDays(suffix)) return { kind: "other-time-unit", expected: "working-days" };
  if (field.kind !== "money" || field.period === undefined) return undefined;

  const typedPeriod = findRatePeriod(suffix) ?? field.period;
  return typedPeriod === field.period ? undefined : { kind: "other-time-unit", expected: field.period };
}

type TypedNumber = Readonly<Record<"input" | "numeral" | "sign" | "suffix", string>>;

function interpretNumber({ input, sign, numeral, suffix }: TypedNumber, field: NumberField): ParsedNumber {
  const unit = parseUnit(normaliseUnit(suffix), field);
  const isNegative = sign !== "" && sign !== "+";
  if (!unit || (isNegative && unit.whole)) return { kind: "invalid" };

  const [value, other] = listValues(numeral, isNegative, unit, field);
  if (value === undefined) return { kind: "invalid" };

  const missingUnit = suffix === "" ? unitToAdd(other ?? value, field) : undefined;
  if (other !== undefined) {
    const ending = missingUnit === undefined ? suffix : ` ${missingUnit}`;
    const asThousands = `${sign}${numeral.replace(",", "")}${ending}`;
    const asDecimals = `${sign}${disambiguateDecimal(numeral)}${ending}`;
    return { kind: "ambiguous", doubt: "comma", spellings: [asThousands, asDecimals], conventional: value };
  }
  if (missingUnit !== undefined) {
    const spellings = [`${input} ${missingUnit}`, `${input} đồng`] as const;
    return { kind: "ambiguous", doubt: "unit", spellings, conventional: value };
  }
  return { kind: "number", value };
}

/** Lists the values that a numeral can have in the field's own unit, the conventional one first. */
function listValues(numeral: string, isNegative: boolean, unit: Unit, field: NumberField): number[] {
  const values = interpretNumeral(numeral)
    .map((digits) => Number(`${digits}e${unit.exponent}`) + unit.remainder)
    .filter((value) => !unit.whole || Number.isInteger(value))
    .map((value) => shiftDecimal(isNegative ? -value : value, field.kind === "money" ? -field.exponent : 0))
    .filter((value) => Math.abs(value) < 1e15);

  // `2,000` people are two thousand, although 2.000 is a whole number too.
  return unit.whole && unit.exponent === 0 ? values.slice(-1) : values;
}

/** Rewrites `1,500` as `1,5` and `1,125` as `1,1250`, because only three decimals look like thousands. */
const disambiguateDecimal = (numeral: string): string =>
  numeral.endsWith("0") ? numeral.replace(/,?0+$/u, "") : `${numeral}0`;

/** Returns the field's unit if the amount is so large that the user must state one. */
function unitToAdd(amount: number, field: NumberField): string | undefined {
  if (field.kind !== "money") return undefined;
  const limit = field.isRate === true ? dongThresholds.rate : dongThresholds.total;
  return Math.abs(amount) >= limit ? scaleNames[field.exponent] : undefined;
}

/** Returns the kind of number field for a figure of an achievement report. Money is in millions of đồng. */
export const reportNumberField = ({ money, period }: Pick<OutlineFigure, "money" | "period">): NumberField =>
  money ? { kind: "money", exponent: 6, period } : { kind: "count" };

/**
 * Parses a stored figure of a report. The form stores no ambiguous input, but reports of formats 1 and 2 may contain
 * some, which retains the meaning that it was signed with. So does an amount for another period.
 */
export function parseStoredFigure(stored: string, figure: { readonly money: boolean }): number | undefined {
  const parsed = parseNumber(stored, reportNumberField({ money: figure.money }));
  if (parsed.kind === "ambiguous") return parsed.conventional;
  return parsed.kind === "number" ? parsed.value : undefined;
}

/** Returns every meaning of a numeral in JavaScript notation, the decimal one first. */
function interpretNumeral(numeral: string): readonly string[] {
  if (/^\d+$/u.test(numeral)) return [numeral];
  if (/^[1-9]\d{0,2},\d{3}$/u.test(numeral)) {
    return [numeral.replace(",", "."), numeral.replace(",", "")];
  }
  const grouped = /^([1-9]\d{0,2}([., ])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/u.exec(numeral);
  if (grouped) return [`${(grouped[1] ?? "").replaceAll(/\D/gu, "")}.${grouped[3] ?? "0"}`];
  return /^\d+[.,]\d+$/u.test(numeral) ? [numeral.replace(",", ".")] : [];
}

type Unit = {
  /** The power of ten that turns the numeral into đồng, or into the field's unit if it is no money. */
  readonly exponent: number;
  /** The smaller part of `1 tỷ 200 triệu`, in đồng. */
  readonly remainder: number;
  readonly whole: boolean;
};

function parseUnit(suffix: string, field: NumberField): Unit | undefined {
  if (field.kind === "measure") {
    const isKnownUnit = suffix === "" || suffix === normaliseUnit(field.unit);
    return isKnownUnit ? { exponent: 0, remainder: 0, whole: false } : undefined;
  }

  const { exponent, rest } = splitScale(suffix);
  if (exponent !== undefined && spokenDigitPattern.test(rest)) return undefined;
  if (field.kind === "money") return parseMoneyUnit(exponent, rest, field.exponent);
  return amountModifierPattern.test(rest) ? undefined : { exponent: exponent ?? 0, remainder: 0, whole: true };
}

/** `exponent` is that of the scale word that follows the numeral, if there is one, and `rest` the text after it. */
function parseMoneyUnit(exponent: number | undefined, rest: string, fieldExponent: number): Unit | undefined {
  const isCurrency = currencyPattern.test(rest);
  if (exponent === undefined) {
    const isInDong = /^\p{L}/u.test(rest);
    return isCurrency ? { exponent: isInDong ? 0 : fieldExponent, remainder: 0, whole: false } : undefined;
  }
  if (isCurrency || !amountModifierPattern.test(rest)) return { exponent, remainder: 0, whole: false };

  // `1 tỷ 2` is rejected: the second part must name its own scale.
  if (!/^\d{1,3} ?\p{L}/u.test(rest)) return undefined;
  const smaller = parseNumber(rest, { kind: "money", exponent: 0 });
  const isSmaller = smaller.kind === "number" && smaller.value < 10 ** exponent;
  return isSmaller ? { exponent, remainder: smaller.value, whole: false } : undefined;
}

/** Matches nothing or the currency, optionally followed by `/tháng`, `một người` and the like. */
const currencyPattern = /^(?:đồng|dong|vnđ|vnd|đ|d|₫)?\.?(?: ?\/\D+| ?(?:một|mỗi) \D+)?$/u;

/**
 * Matches a suffix that changes the amount and so cannot be ignored: a digit, "and a half", a scale, a percentage,
 * "loss" or a foreign currency.
 */
const amountModifierPattern =
  /[\d$€%]|(?<!\p{L})(?:rưỡi|ruoi|tỷ|tỉ|triệu|vạn|nghìn|ngàn|trăm|chục|lỗ|âm|usd|đô|eur|euro)(?!\p{L})/u;

/** Matches the digit that speech puts after a scale: `2 tỷ hai` is 2.2 billion. */
const spokenDigitPattern = /^(?:mốt|một|hai|ba|bốn|tư|năm|sáu|bảy|tám|chín)(?: đồng| người)?\.?$/u;

const scalePatterns: readonly (readonly [RegExp, number])[] = [
  [/^(?:t[ỷỉyi]|billion)(?!\p{L})/u, 9],
  [/^(?:tri[ệe]u|tr|million)(?:(?=đ)|(?!\p{L}))\.?/u, 6],
  [/^(?:ngh[ìi]n|ng[àa]n|k|thousand)(?!\p{L})/u, 3],
  [/^trăm(?!\p{L})/u, 2],
];

const scaleNames: Readonly<Record<number, string>> = { 3: "nghìn", 6: "triệu", 9: "tỷ" };

/** Splits leading scale words off; they multiply, as in `nghìn tỷ`. */
function splitScale(text: string): { readonly exponent?: number; readonly rest: string } {
  let rest = text;
  let exponent: number | undefined;
  for (const [pattern, power] of scalePatterns.toReversed()) {
    if (!pattern.test(rest)) continue;
    exponent = (exponent ?? 0) + power;
    rest = rest.replace(pattern, "").trim();
  }
  return exponent === undefined ? { rest } : { exponent, rest };
}

const normaliseUnit = (text: string): string => text.normalize("NFC").toLowerCase().trim();

/** Multiplies by a power of ten without a binary rounding error. */
function shiftDecimal(value: number, places: number): number {
  const [digits = "", exponent = ""] = value.toExponential().split("e");
  return Number(`${digits}e${Number(exponent) + places}`);
}
