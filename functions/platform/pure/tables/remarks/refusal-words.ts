import { Line } from "#schemas/primitives.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";

/** A register lists awards that were granted. A list of commendations is still a proposal, and may say so. */
export type SheetKind = "proposal" | "register";

/** These lists offer no choice for a row, so a remark either keeps the row off or is quoted. */
export type RosterKind = "nominees" | "staff" | "units";

/** The usual ways to say that a row gets no award. No such list is complete. It needs the accents: "Huy" is a name. */
const refusal =
  /(?<!\p{L})(?:(?:không|chưa|ko) (?:đạt|được|đủ|khen|tặng|xét|duyệt|đề nghị|đồng ý|nhất trí|công nhận|có (?:qđ|quyết định))|(?:đã|bị|xin) (?:rút|loại|kỷ luật)|(?<=^|\()(?:rút|bỏ|loại|trượt)(?=\)|$)|(?<!tiêu |phân )h(?:ủy|uỷ)|(?<!trì )hoãn|để (?:năm |đợt )sau|chờ (?:xét|duyệt|bổ sung|qđ|quyết định)|(?:trả (?:lại )?|thiếu |rút )hồ sơ|khỏi danh sách|(?:gạch|xóa|xoá) tên|bị thu hồi|thu hồi(?= (?:giấy|bằng|cờ|danh hiệu|qđ|quyết định|khen|theo|năm)|\P{L}*$))(?!\p{L})/iu;

const onlyProposed = /(?<!\p{L})(?:(?:đang|mới|đã) (?:đề nghị|trình)|^(?:đề nghị|dự kiến)|chờ ký)(?!\p{L})/iu;

/** These praise a nominee, and may stand in every row. */
const cleanRecord = /(?:không|chưa)(?: từng)? (?:bị|vi phạm)[^,;.]*/giu;

// These patterns match text without accents.
const negatedVerdict =
  /\b(?:khong|chua|ko?) (?:dat|du|duoc|de nghi|dong y|thong qua|(?:binh )?xet|dua vao|trinh|hoan thanh)\b/u;
const setback = /\b(?:khoi ds|dung xet|khien trach|canh cao|vi pham ky luat|thieu (?:so )?nam)\b|^rot$/u;
const departure =
  /\b(?:(?:nghi|ve) huu|huu tri|(?:nghi|thoi) (?:viec|cong tac|giu chuc|tham gia|che do)|chuyen (?:cong tac|di|sang)|dieu dong|khong con|mien nhiem|cach chuc|qua doi|tu tran|da (?:mat|nghi|chuyen|thoi))\b/u;
const endOfDuty =
  /\b(?:da huu|xin nghi|thoi (?:phu trach|kiem nhiem)|het nhiem ky|luan chuyen|dinh chi)\b|^(?:nghi|huu)$/u;
/** A merit may have "giải thể thao", "đột phá sản xuất" or "không ngừng hoạt động". */
const closure =
  /\b(?:giai the(?! thao| duc| gioi)|(?<!dot )pha san|(?:(?<!khong )ngung|tam dung|(?<!hoi )nghi|cham dut|khong con|khong) (?:hoat dong|hd))\b/u;
const pauseOrMerger = /\b(?:tam (?:ngung|dung|nghi)|dung hoat dong|s(?:ap|at) nhap|hop nhat|thu hoi|xoa ten)\b/u;

const otherEnding = /\b(?:dong (?:cua|mst|ma so)|khong con ton tai)\b|^(?:da )?ngung$/u;

function hasWords(line: string, ...patterns: readonly RegExp[]): boolean {
  const words = normaliseForSearch(line);
  return patterns.some((pattern) => pattern.test(words));
}

function hintsAgainstNominee(line: string): boolean {
  const withoutPraise = line.replaceAll(cleanRecord, "");
  return refusal.test(withoutPraise) || hasWords(withoutPraise, setback) || hasWords(line, negatedVerdict);
}

/** A retired person may get a medal, and a unit that has closed keeps its old awards. */
const hintsByKind: Readonly<Record<RosterKind | SheetKind, (line: string) => boolean>> = {
  proposal: (line) => refusal.test(line) || hasWords(line, closure),
  register: (line) => refusal.test(line) || onlyProposed.test(line),
  nominees: hintsAgainstNominee,
  staff: (line) => hasWords(line, departure, endOfDuty),
  units: (line) => hasWords(line, closure, pauseOrMerger, otherEnding),
};

/** Whether a text may mean that a row does not belong on its list. It may also speak of another time or person. */
export const hintsAtRefusal = (text: string, kind: RosterKind | SheetKind): boolean =>
  hintsByKind[kind](Line.parse(text));

/** A tick in a cell stands for its column's heading. */
export const isTick = (text: string): boolean => /^[x✓✔v]$/iu.test(text);

/** Stands for the empty cell in a column where other rows have a verdict. */
export const describeGap = (heading: string): string => `${heading}: (để trống)`;
