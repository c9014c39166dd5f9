import type { Appendix, Article, DecisionDocument, PrintedAwardee } from "../documents/document.ts";
import type { SubmissionDocument } from "../documents/submission-document.ts";
import type { DecisionNumber, LocalDate } from "../primitives.ts";
import { formatOfficialDate } from "../values/dates.ts";
import { sum } from "../values/sum.ts";
import { padDecisionNumber } from "./decisions/decision-number.rules.ts";

// The wording that a paper's PDF and its Word file share.

/** Formats the document number line, such as `Số: 05/QĐ-LMHTXVN`. */
export const formatNumberLine = (number: DecisionNumber | null, code: string): string =>
  `Số: ${formatDocumentNumber(number)}/${code}`;

/** Formats a document number with at least two digits, or as a blank to fill in if it is null. */
export const formatDocumentNumber = (number: DecisionNumber | null): string =>
  number === null ? "\u00a0".repeat(8) : padDecisionNumber(number);

/** A draft has no date yet, and gets blanks to fill in. */
export const formatDocumentDate = (date: LocalDate | null): string =>
  date === null ? "ngày ….. tháng ….. năm 20….." : formatOfficialDate(date);

/** Replaces a line's trailing punctuation with the given mark. */
export const withEndPunctuation = (text: string, mark: ";" | "." | "./."): string =>
  `${text.replace(/[\s.;,/]+$/u, "")}${mark}`;

export const punctuateList = (items: readonly string[]): string[] =>
  items.map((text, index) => withEndPunctuation(text, index === items.length - 1 ? "." : ";"));

/** The last paragraph of an official document ends in `./.`. */
export const closeBody = (paragraphs: readonly string[]): string[] =>
  paragraphs.map((text, index) => (index === paragraphs.length - 1 ? withEndPunctuation(text, "./.") : text));

/** Lists the paragraphs of a decision's articles, with their awardees. `lead` is the bold `Điều 1.`. */
export const formatArticles = (articles: readonly Article[]): { readonly lead?: string; readonly text: string }[] =>
  articles.flatMap(({ paragraphs, awardees = [] }, order) => {
    const texts = [
      ...paragraphs,
      ...punctuateList(awardees.map((one, index) => `${index + 1}. ${formatAwardee(one)}`)),
    ];
    return (order === articles.length - 1 ? closeBody(texts) : texts).map((text, index) =>
      index === 0 ? { lead: `Điều ${order + 1}.`, text: ` ${text}` } : { text },
    );
  });

function formatAwardee({ name, kind, place, merit, note }: PrintedAwardee) {
  const awardee = [name, kind, place, note].filter((part) => part !== undefined).join(", ");
  return merit === undefined ? awardee : `${awardee}. Thành tích: ${merit}`;
}

const fields = ["name", "kind", "place", "merit", "note"] as const satisfies readonly (keyof PrintedAwardee)[];

const defaultColumnTitles = {
  name: "Họ và tên / Tên tập thể",
  kind: "Chức vụ",
  place: "Đơn vị, địa phương",
  merit: "Thành tích",
  note: "Ghi chú",
} as const;

/** The numbers' column, as a part of the others together. It fits three digits. */
const numberColumnRatio = 0.07;

/** Outside these lengths, a column would break its words, or take the room of the others. */
const [minCountedChars, maxCountedChars] = [36, 100];

/** A wider column has fewer lines, so the width grows only with the square root of the longest text. */
function computeColumnShare(rows: Appendix["rows"], field: keyof PrintedAwardee): number {
  const longest = Math.max(minCountedChars, ...rows.map((row) => row[field]?.length ?? 0));
  return Math.sqrt(Math.min(longest, maxCountedChars));
}

/** Builds the columns and rows of the awardee table in a decision's appendix. Rows are numbered from 01. */
export function buildAppendixTable({ columns, rows }: Pick<Appendix, "columns" | "rows">) {
  const shown = fields.filter((field) => field === "name" || rows.some((row) => row[field] !== undefined));
  const textColumns = shown.map((field) => ({
    title: columns?.[field] ?? defaultColumnTitles[field],
    share: computeColumnShare(rows, field),
  }));
  const numberShare = numberColumnRatio * sum(textColumns.map(({ share }) => share));
  return {
    columns: [{ title: "TT", share: numberShare, align: "centre" } as const, ...textColumns],
    rows: rows.map((row, index) => [String(index + 1).padStart(2, "0"), ...shown.map((field) => row[field] ?? "")]),
  };
}

type Head = Pick<DecisionDocument, "number" | "code" | "date">;

/** Formats the line that names the decision to which an appendix belongs. */
export const formatAppendixReference = (
  { number, code, date }: Head,
  { decidedBy }: Pick<Appendix, "decidedBy">,
): string =>
  `Kèm theo Quyết định số ${formatDocumentNumber(number)}/${code} ${formatDocumentDate(date)} của ${decidedBy}`;

export const submissionColumns = [
  { title: "TT", share: 1.5, align: "centre" },
  { title: "Tên tập thể, cá nhân", share: 5.5 },
  { title: "Chức vụ, đơn vị, địa phương", share: 8 },
  { title: "Thành tích", share: 6 },
] as const;

export const buildSubmissionRows = (rows: SubmissionDocument["appendix"]["sections"][number]["rows"]): string[][] =>
  rows.map(({ name, unit, merit }, index) => [String(index + 1).padStart(2, "0"), name, unit, merit]);
