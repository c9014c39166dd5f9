import { regulations, type Regulation } from "#schemas/catalogue/votes/regulations.ts";
import type { DoubtfulCitation } from "#schemas/nominations/concern.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { isInForce } from "#schemas/values/dates.ts";

/** Checks the citations in a text against the register of regulations on a given day, and returns the doubtful ones. */
export function findDoubtfulCitations(
  text: string,
  day: LocalDate,
  register: readonly Regulation[] = regulations,
): readonly DoubtfulCitation[] {
  const distinct = new Map(
    extractCitations(text).map((citation) => [`${formatCitationNumber(citation)} ${citation.date ?? ""}`, citation]),
  );
  return [...distinct.values()].flatMap((citation, index, all) => {
    const cited = formatCitationNumber(citation);
    const regulation = register.find(({ number }) => number === cited);
    if (regulation) return checkCitation(citation, regulation, day, register);
    // The correct date is unknown. Numbering restarts every year, so dates in different years are two documents.
    const earlier = all.slice(0, index).find((other) => formatCitationNumber(other) === cited && other.date);
    const dates = [earlier?.date, citation.date] as const;
    return isSameYear(dates) ? [{ cited, problem: { kind: "two-dates", dates } }] : [];
  });
}

const isSameYear = (
  dates: readonly [LocalDate | undefined, LocalDate | undefined],
): dates is readonly [LocalDate, LocalDate] => dates[0] !== undefined && dates[0].slice(0, 4) === dates[1]?.slice(0, 4);

function checkCitation(
  citation: Citation,
  regulation: Regulation,
  day: LocalDate,
  register: readonly Regulation[],
): DoubtfulCitation[] {
  const cited = formatCitationNumber(citation);
  const { until, date } = regulation;
  const successor = register.find(({ id }) => id === regulation.replacedBy);
  const instead = successor?.number ?? successor?.title;
  if (!isInForce(regulation, day)) {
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
}

/** A normalised citation of a legal document. `number` includes any letter suffix: `203a`. */
type Citation = {
  readonly number: string;
  /** The year inside the number, as in decrees: `98/2023/NĐ-CP`. */
  readonly year?: number;
  readonly type: string;
  readonly issuer: string;
  readonly date?: LocalDate;
};

const letters = String.raw`(?:TTg|[\p{Lu}\d]+)`;
const dash = String.raw`\s*[-–—]\s*`;
const citationPattern = new RegExp(
  String.raw`(?<![\p{L}\d/])(?<number>\d{1,5}[a-z]?)\s*/\s*(?:(?<year>(?:19|20)\d\d)\s*/\s*)?(?<type>\p{Lu}{1,5}|LMHTXVN)${dash}(?<issuer>${letters}(?:${dash}(?:TCCB|VP|CSPT)\b)?)`,
  "gu",
);
const datePattern =
  /^[^\d;.]{0,60}?(?:ngày\s*)?(\d{1,2})\s*(?:\/|-|tháng\s*)\s*(\d{1,2})\s*(?:\/|-|năm\s*)\s*((?:19|20)\d\d)/iu;

/** Extracts the citations from a text, in order. Dates may be numeric or spelled out with `tháng` and `năm`. */
export function extractCitations(text: string): readonly Citation[] {
  const normalized = text.normalize("NFC");
  const matches = [...normalized.matchAll(citationPattern)];
  return matches.map((match, index) => {
    const end = match.index + match[0].length;
    const rest = normalized.slice(end, matches[index + 1]?.index);
    const date = parseLeadingDate(rest);
    const { number = "", year, type = "", issuer = "" } = match.groups ?? {};
    return {
      number: number.replace(/^0+(?=\d)/, ""),
      ...(year !== undefined && { year: Number(year) }),
      type,
      issuer: issuer.replace(/\s*[-–—]\s*/gu, "-"),
      ...(date !== undefined && { date }),
    };
  });
}

/** Formats a citation's number as the register spells it: `178/QĐ-LMHTXVN`, `98/2023/NĐ-CP`. */
export const formatCitationNumber = ({ number, year, type, issuer }: Citation): string =>
  `${number}/${year === undefined ? "" : `${year}/`}${type}-${issuer}`;

function parseLeadingDate(rest: string): LocalDate | undefined {
  const [, day = "", month = "", year = ""] = datePattern.exec(rest) ?? [];
  if (year === "") return undefined;
  const date = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const parsed = new Date(`${date}T00:00:00Z`);
  return Number.isNaN(parsed.getTime()) || parsed.toISOString().slice(0, 10) !== date ? undefined : date;
}
