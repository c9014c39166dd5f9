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

/** The columns' relative widths. Most people's names fit on one row of theirs. */
const columnShares = { name: 6.5, about: 7.5, merit: 6, note: 4 } as const;

/** The numbers' column, as a part of the others together. It fits three digits. */
const numberColumnRatio = 0.07;

const postAndPlaceTitle = "Chức vụ, đơn vị, địa phương";

function withNumberColumn(columns: readonly { readonly title: string; readonly share: number }[]) {
  const share = numberColumnRatio * sum(columns.map((column) => column.share));
  return [{ title: "TT", share, align: "centre" } as const, ...columns];
}

/**
 * Builds the columns and rows of the awardee table in a decision's appendix. Rows are numbered from 01. Post and place
 * are joined only here, because a signature covers the hash of a document that holds them apart.
 */
export function buildAppendixTable({ columns = {}, rows }: Pick<Appendix, "columns" | "rows">) {
  const hasPosts = rows.some(({ kind }) => kind !== undefined);
  const titles = {
    name: columns.name ?? "Họ và tên / Tên tập thể",
    about: columns.place ?? (hasPosts ? postAndPlaceTitle : "Đơn vị, địa phương"),
    merit: columns.merit ?? "Thành tích",
    note: columns.note ?? "Ghi chú",
  };
  const cells = rows.map(({ name, kind, place, merit = "", note = "" }) => {
    const about = [kind, place].filter((part) => part !== undefined).join(", ");
    return { name, about, merit, note };
  });

  const shown = (["name", "about", "merit", "note"] as const).filter((field) => cells.some((row) => row[field] !== ""));
  return {
    columns: withNumberColumn(shown.map((field) => ({ title: titles[field], share: columnShares[field] }))),
    rows: cells.map((row, index) => [String(index + 1).padStart(2, "0"), ...shown.map((field) => row[field])]),
  };
}

type Head = Pick<DecisionDocument, "number" | "code" | "date">;

/** Formats the line that names the decision to which an appendix belongs. */
export const formatAppendixReference = (
  { number, code, date }: Head,
  { decidedBy }: Pick<Appendix, "decidedBy">,
): string =>
  `Kèm theo Quyết định số ${formatDocumentNumber(number)}/${code} ${formatDocumentDate(date)} của ${decidedBy}`;

export const submissionColumns = withNumberColumn([
  { title: "Tên tập thể, cá nhân", share: columnShares.name },
  { title: postAndPlaceTitle, share: columnShares.about },
  { title: "Thành tích", share: columnShares.merit },
]);

export const buildSubmissionRows = (rows: SubmissionDocument["appendix"]["sections"][number]["rows"]): string[][] =>
  rows.map(({ name, unit, merit }, index) => [String(index + 1).padStart(2, "0"), name, unit, merit]);
