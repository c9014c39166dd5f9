import { Line } from "#schemas/primitives.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { isStatusHeading, statesRefusal } from "./plain-refusals.ts";
import { hintsAtRefusal, isTick, type RosterKind } from "./refusal-words.ts";

/** What a list's remarks are judged by. The year tells a past date from one that may lie ahead. */
export type Roster = { readonly kind: RosterKind; readonly thisYear: number };

/** A remark that keeps its row off the list, or only hints at that. */
export type JudgedRemark = { readonly quote: string; readonly refuses: boolean };

/** Judges a text that is known to be about a row. */
export function judgeText(text: string, { kind, thisYear }: Roster): JudgedRemark[] {
  if (!/\p{L}/u.test(text)) return [];
  const refuses = statesRefusal(text, kind, thisYear);
  return refuses || hintsAtRefusal(text, kind) ? [{ quote: Line.parse(text), refuses }] : [];
}

const toHint = ({ quote }: JudgedRemark): JudgedRemark => ({ quote, refuses: false });

/** What a heading means for the cells below it. */
export type RemarkColumn = {
  readonly heading: string;
  /** What a tick in it says, as under "Không đạt". */
  readonly stated: readonly JudgedRemark[];
  /** It marks the rows that belong on the list, as "Đạt" and "Đang hoạt động" do. */
  readonly isApproval: boolean;
  /** A bare "Không" in it may turn its row down, as under "Kết quả". */
  readonly isOutcome: boolean;
  /** It is about its row as it is now. */
  readonly isStatus: boolean;
};

const outcomeHeading = /^(?:ket qua|ket luan|tinh trang|trang thai|cong tac$|dat ?\/)/u;

export function readRemarkColumn(heading: string, roster: Roster): RemarkColumn {
  const words = normaliseForSearch(heading).replace(/^dang /u, "");
  // "Khen thưởng" may list earlier awards.
  const isApproval = !words.startsWith("khen") && statesRefusal(`khong ${words}`, roster.kind, roster.thisYear);
  const isOutcome = outcomeHeading.test(words);
  return { heading, stated: judgeText(heading, roster), isApproval, isOutcome, isStatus: isStatusHeading(heading) };
}

/** Judges a cell in a column that is not part of the record, and quotes it with its heading. */
export function judgeCell(text: string, column: RemarkColumn, roster: Roster): JudgedRemark[] {
  const labelled = column.heading === "" ? text : `${column.heading}: ${text}`;
  return judgeAnswer(text, column, roster).map(({ refuses }) => ({ quote: Line.parse(labelled), refuses }));
}

function judgeAnswer(text: string, column: RemarkColumn, roster: Roster): readonly JudgedRemark[] {
  const answer = normaliseForSearch(text);
  if (isTick(text) || answer === "co") return column.stated;
  if (answer === "khong")
    return column.isApproval || column.isOutcome ? [{ quote: text, refuses: column.isApproval }] : [];
  if (answer === "0") return column.isApproval ? [{ quote: text, refuses: false }] : [];

  const own = judgeText(text, roster);
  if (own.length > 0) return column.isStatus || column.isApproval ? own : own.map(toHint);
  // A number under "Không đồng ý" counts ballots, and a date under "Ngày nghỉ hưu" may lie ahead.
  return /\d/u.test(text) ? column.stated.map(toHint) : [];
}

/** Judges a cell of the record itself, which a remark may fill, or end as in "HTX Sen (đã giải thể)". */
export function judgeOwnCell(text: string, isName: boolean, { kind, thisYear }: Roster): JudgedRemark[] {
  if (text === "") return [];
  if (!isName && statesRefusal(text, kind, thisYear)) return [{ quote: Line.parse(text), refuses: true }];

  const [, ending] = /(?:\(|\n| [-–] )([^(\n]+)$/u.exec(text.slice(-200)) ?? [];
  if (ending === undefined) return judgeLastClause(text, { kind, thisYear });
  const judged = judgeText(ending.replace(/\)$/u, ""), { kind, thisYear });
  return isName ? judged : judged.map(toHint);
}

/** Nothing sets such a clause apart from the record, as in "HTX Sen đã giải thể", so even a plain one is only a hint. */
function judgeLastClause(text: string, roster: Roster): JudgedRemark[] {
  const [, clause = ""] = /(?:[,.;] |(?<!\p{L})(?=đã ))([^,.;]+)\.?$/iu.exec(text.slice(-200).normalize("NFC")) ?? [];
  return statesRefusal(clause, roster.kind, roster.thisYear) ? [{ quote: Line.parse(clause), refuses: false }] : [];
}
