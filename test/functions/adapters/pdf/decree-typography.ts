import { lettersOn, findLine } from "./page-measurements.ts";
import type { RenderedPage } from "./render-pages.ts";

/**
 * The typography that Nghị định 30/2020/NĐ-CP, phụ lục I, phần I requires for one document
 * component.
 */
export type TypographyRule = {
  readonly what: string;
  /** Section and paragraph in that part of the decree. */
  readonly clause: string;
  /** The text that the component's line starts with. */
  readonly starts: string;
  readonly sizes: readonly [number, number];
  readonly cut: "regular" | "bold" | "italic" | "boldItalic";
  readonly capitals?: true;
  /** For a line that changes font style midway, the number of leading characters to check. */
  readonly letters?: number;
};

const rule = (
  clause: string,
  what: string,
  starts: string,
  sizes: TypographyRule["sizes"],
  cut: TypographyRule["cut"],
  options: Pick<TypographyRule, "capitals" | "letters"> = {},
): TypographyRule => ({ clause, what, starts, sizes, cut, ...options });

const capitals = { capitals: true } as const;

/** Returns the typography rules for the first page of a decision. */
export const firstPageRules = (authority: string): TypographyRule[] => [
  rule("II.1.a", "Quốc hiệu", "CỘNG HÒA XÃ HỘI", [12, 13], "bold", capitals),
  rule("II.1.b", "Tiêu ngữ", "Độc lập - Tự do", [13, 14], "bold"),
  rule("II.2", "tên cơ quan", "LIÊN MINH", [12, 13], "bold", capitals),
  rule("II.2", "tên cơ quan, dòng 2", "HỢP TÁC XÃ VIỆT NAM", [12, 13], "bold", capitals),
  rule("II.3", "số, ký hiệu", "Số:", [13, 13], "regular"),
  rule("II.4", "địa danh, thời gian", "Hà Nội, ngày", [13, 14], "italic"),
  rule("II.5", "tên loại", "QUYẾT ĐỊNH", [13, 14], "bold", capitals),
  rule("II.5", "trích yếu", "Về việc", [13, 14], "bold"),
  rule("II.6", "thẩm quyền", authority, [13, 14], "bold", capitals),
  rule("II.6", "căn cứ", "Căn cứ", [13, 14], "italic"),
  rule("II.6", "từ quyết định", "QUYẾT ĐỊNH:", [13, 14], "bold", capitals),
  rule("II.6", "Điều", "Điều 1.", [13, 14], "bold", { letters: 6 }),
];

/** Returns the typography rules for the signature block and recipient list of a decision. */
export const lastPageRules = (capacity: string, title: string, name: string): TypographyRule[] => [
  rule("II.7.c", "quyền hạn", capacity, [13, 14], "bold", capitals),
  rule("II.7.c", "chức vụ", title, [13, 14], "bold", capitals),
  rule("II.7.c", "họ và tên", name, [13, 14], "bold"),
  rule("II.9", "Nơi nhận", "Nơi nhận:", [12, 12], "boldItalic"),
  rule("II.9", "từng nơi nhận", "- Như Điều", [11, 11], "regular"),
  rule("II.9", "nơi lưu", "- Lưu: VT", [11, 11], "regular"),
];

/** Typography rules for the first page of a decision's appendix. */
export const appendixRules: readonly TypographyRule[] = [
  rule("III.1", "Phụ lục", "Phụ lục", [14, 14], "bold"),
  rule("III.1", "tên phụ lục", "DANH SÁCH", [13, 14], "bold", capitals),
  rule("III.1", "kèm theo", "(Kèm theo Quyết định số", [13, 14], "italic"),
  rule("II.6", "đầu bảng", "Họ và tên", [13, 14], "bold"),
];

/** Returns the ways in which a component on a rendered page violates its typography rule. */
export const findTypographyProblems = (page: RenderedPage, component: TypographyRule): string[] => {
  const { starts, sizes, cut, letters: letterCount } = component;
  const line = findLine(page, starts);
  const letters = lettersOn(page, line).slice(0, letterCount);
  const problems = letters.flatMap(({ text, size, font }) => [
    ...(size < sizes[0] || size > sizes[1] ? [`${text}: ${size} pt`] : []),
    ...(font.endsWith(`Tinos-${cut}`) ? [] : [`${text}: ${font}`]),
  ]);
  if (letters.length === 0) problems.push("no letters");
  const hasLowercase = line.text.toLocaleUpperCase("vi") !== line.text;
  return component.capitals && hasLowercase ? [...problems, "small letters"] : problems;
};
