import { regulations, type Regulation } from "../../../schemas/catalogue/regulations.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import { inForce } from "../../../schemas/values/dates.ts";

/** A cited document that is not in force, has another date, or is given two. */
export type DoubtfulCitation = {
  readonly cited: string;
  readonly problem:
    | { readonly kind: "not-in-force"; readonly until?: LocalDate; readonly instead?: string }
    | { readonly kind: "other-date"; readonly date: LocalDate }
    | { readonly kind: "two-dates"; readonly dates: readonly [LocalDate, LocalDate] };
};

/** What the register of regulations says against the citations in a text, on a day. */
export const doubtfulCitations = (
  text: string,
  day: LocalDate,
  register: readonly Regulation[] = regulations,
): readonly DoubtfulCitation[] => {
  const seen = new Map(
    citationsIn(text).map((citation) => [
      `${citedNumber(citation)} ${citation.date ?? ""}`,
      citation,
    ]),
  );
  return [...seen.values()].flatMap((citation, at, all) => {
    const cited = citedNumber(citation);
    const found = register.find(({ number }) => number === cited);
    if (found) return problemsOf(citation, found, day, register);
    // Nobody knows which date is right; each office numbers anew every year, so far apart they are two papers.
    const before = all.slice(0, at).find((one) => citedNumber(one) === cited && one.date);
    const dates = [before?.date, citation.date] as const;
    return sameYear(dates) ? [{ cited, problem: { kind: "two-dates", dates } }] : [];
  });
};

const sameYear = (
  dates: readonly [LocalDate | undefined, LocalDate | undefined],
): dates is readonly [LocalDate, LocalDate] =>
  dates[0] !== undefined && dates[0].slice(0, 4) === dates[1]?.slice(0, 4);

const problemsOf = (
  citation: Citation,
  found: Regulation,
  day: LocalDate,
  register: readonly Regulation[],
): DoubtfulCitation[] => {
  const cited = citedNumber(citation);
  const { until, date } = found;
  const successor = register.find(({ id }) => id === found.replacedBy);
  const instead = successor?.number ?? successor?.title;
  if (!inForce(found, day)) {
    return [
      {
        cited,
        problem: {
          kind: "not-in-force",
          ...(until !== undefined && { until }),
          ...(instead !== undefined && { instead }),
        },
      },
    ];
  }
  return citation.date !== undefined && citation.date !== date
    ? [{ cited, problem: { kind: "other-date", date } }]
    : [];
};

/** A document as texts cite it, in one form. `number` keeps a letter after it: `203a`. */
type Citation = {
  readonly number: string;
  /** The year inside the number, as decrees have it: `98/2023/NĐ-CP`. */
  readonly year?: number;
  readonly type: string;
  readonly issuer: string;
  readonly date?: LocalDate;
};

const letters = String.raw`(?:TTg|[\p{Lu}\d]+)`;
const dash = String.raw`\s*[-–—]\s*`;
const numbered = new RegExp(
  String.raw`(?<![\p{L}\d/])(?<number>\d{1,5}[a-z]?)\s*/\s*(?:(?<year>(?:19|20)\d\d)\s*/\s*)?(?<type>\p{Lu}{1,5}|LMHTXVN)${dash}(?<issuer>${letters}(?:${dash}(?:TCCB|VP|CSPT)\b)?)`,
  "gu",
);
const dated =
  /^[^\d;.]{0,60}?(?:ngày\s*)?(\d{1,2})\s*(?:\/|-|tháng\s*)\s*(\d{1,2})\s*(?:\/|-|năm\s*)\s*((?:19|20)\d\d)/iu;

/** The documents that a text cites, in its order; dates in either of the two usual styles. */
export const citationsIn = (text: string): readonly Citation[] => {
  const plain = text.normalize("NFC");
  const found = [...plain.matchAll(numbered)];
  return found.map((match, at) => {
    const end = match.index + match[0].length;
    const rest = plain.slice(end, found[at + 1]?.index);
    const date = dateAt(rest);
    const { number = "", year, type = "", issuer = "" } = match.groups ?? {};
    return {
      number: number.replace(/^0+(?=\d)/, ""),
      ...(year !== undefined && { year: Number(year) }),
      type,
      issuer: issuer.replace(/\s*[-–—]\s*/gu, "-"),
      ...(date !== undefined && { date }),
    };
  });
};

/** `178/QĐ-LMHTXVN`, `98/2023/NĐ-CP`: how a register spells the number. */
export const citedNumber = ({ number, year, type, issuer }: Citation): string =>
  `${number}/${year === undefined ? "" : `${year}/`}${type}-${issuer}`;

const dateAt = (rest: string): LocalDate | undefined => {
  const [, day = "", month = "", year = ""] = dated.exec(rest) ?? [];
  if (year === "") return undefined;
  const date = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const real = new Date(`${date}T00:00:00Z`);
  return Number.isNaN(real.getTime()) || real.toISOString().slice(0, 10) !== date
    ? undefined
    : date;
};
