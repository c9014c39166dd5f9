import { findLine, centreX, findUnderline, bodyLines, widthOf, type Line } from "./page-measurements.ts";
import { wholePage, type Area, type RenderedPage } from "./render-pages.ts";

/**
 * A measurement of a rendered decision and the range that Nghị định 30/2020/NĐ-CP, phụ lục I, phần
 * I allows for it.
 */
export type LayoutRule = {
  readonly clause: string;
  readonly what: string;
  /** Every returned value must be in range. The unit is millimetres unless `what` names another. */
  readonly measure: (pages: readonly RenderedPage[]) => readonly number[];
  readonly min: number;
  readonly max: number;
};

type Pages = readonly RenderedPage[];

/** Allows for rounding in pixel positions and character boxes. */
const toleranceMm = 0.25;
/** Rounding tolerance for ratios. */
const ratioTolerance = 0.03;
const textBounds = { left: 30, right: 192 } as const;

const distanceRule = (
  clause: string,
  what: string,
  [min, max]: readonly [number, number],
  measure: LayoutRule["measure"],
): LayoutRule => ({ clause, what, measure, min: min - toleranceMm, max: max + toleranceMm });

/** Builds a rule for a ratio. Its bounds are exact, with no tolerance added. */
const ratioRule = (
  clause: string,
  what: string,
  [min, max]: readonly [number, number],
  measure: LayoutRule["measure"],
): LayoutRule => ({ clause, what, measure, min, max });

const firstPage = ([page]: Pages): RenderedPage => page!;
/**
 * Picks the first two pages and the last. Rasterising a long appendix takes seconds;
 * decision-pages.test.ts does it once, at low resolution.
 */
const samplePages = (pages: Pages) => pages.filter((_, index) => index < 2 || index === pages.length - 1);
const inkBounds = (page: RenderedPage): Area => page.bounds({ ...wholePage, top: 19, bottom: 283 })!;
const centreOffset = (a: Area, b: Area) => centreX(a) - centreX(b);

/**
 * Measures a line's underline: its width relative to the line and its offset from the line's
 * centre.
 */
const underline = (start: string, end: RegExp) => {
  const line = (page: RenderedPage) => {
    const from = page.lines.findIndex(({ text }) => text.trim().startsWith(start));
    return page.lines.slice(from).find(({ text }) => end.test(text.trim()))!;
  };
  return {
    share: (pages: Pages) => {
      const above = line(firstPage(pages));
      return [widthOf(findUnderline(firstPage(pages), above)) / widthOf(above)];
    },
    offset: (pages: Pages) => {
      const above = line(firstPage(pages));
      return [centreOffset(findUnderline(firstPage(pages), above), above)];
    },
  };
};
const issuer = underline("LIÊN MINH", /VIỆT NAM$/u);
const motto = underline("Độc lập", /phúc$/u);
const subject = underline("Về việc", /(2022|Nam”)$/u);

const isParagraphStart = (line: Line) => line.left > textBounds.left + 1;
const allBodyLines = (pages: Pages) => bodyLines(pages).flat();
/** Pairs each body line with the next one on the same page. */
const linePairs = (pages: Pages) =>
  bodyLines(pages).flatMap((lines) =>
    lines.flatMap((line, index) => {
      const next = lines[index + 1];
      return next ? [[line, next] as const] : [];
    }),
  );
const pitch = ([a, b]: readonly [Line, Line]) => b.bottom - a.bottom;
/** Derives the font size from a line's box, which is 1.107 times the font size high. */
const fontSizeOf = ({ top, bottom }: Line) => (bottom - top) / 1.107;

/** Layout rules from Decree 30/2020 that apply to every decision, whatever its length. */
export const layoutRules: readonly LayoutRule[] = [
  distanceRule("I.1", "khổ giấy: rộng", [210, 210], (pages) => pages.map(({ sheet }) => sheet.width)),
  distanceRule("I.1", "khổ giấy: cao", [297, 297], (pages) => pages.map(({ sheet }) => sheet.height)),
  distanceRule("I.3", "lề trên", [20, 25], (pages) => samplePages(pages).map((page) => inkBounds(page).top)),
  distanceRule("I.3", "lề dưới", [20, 277], (pages) => samplePages(pages).map((page) => 297 - inkBounds(page).bottom)),
  distanceRule("I.3", "lề trái", [30, 35], (pages) => samplePages(pages).map((page) => inkBounds(page).left)),
  distanceRule("I.3", "lề phải", [15, 20], (pages) => samplePages(pages).map((page) => 210 - inkBounds(page).right)),
  distanceRule("I.7", "trang 1 không hiện số", [0, 0], (pages) => [
    firstPage(pages).inkIn({ ...wholePage, bottom: 19 }),
  ]),
  distanceRule("II.1", "Quốc hiệu ở bên phải", [105, 195], (pages) => [
    centreX(findLine(firstPage(pages), "CỘNG HÒA")),
  ]),
  distanceRule("II.1", "Tiêu ngữ giữa, dưới Quốc hiệu", [0, 0], (pages) => [
    centreOffset(findLine(firstPage(pages), "Độc lập"), findLine(firstPage(pages), "CỘNG HÒA")),
  ]),
  ratioRule("II.1", "kẻ dưới Tiêu ngữ: dài bằng dòng chữ (lần)", [1 - ratioTolerance, 1 + ratioTolerance], motto.share),
  distanceRule("II.1", "kẻ dưới Tiêu ngữ: cân đối", [0, 0], motto.offset),
  distanceRule("II.2", "tên cơ quan ở bên trái", [30, 105], (pages) => [
    centreX(findLine(firstPage(pages), "LIÊN MINH")),
  ]),
  distanceRule("II.2", "tên cơ quan ngang Quốc hiệu", [0, 0], (pages) => [
    findLine(firstPage(pages), "LIÊN MINH").top - findLine(firstPage(pages), "CỘNG HÒA").top,
  ]),
  ratioRule("II.2", "kẻ dưới tên cơ quan (lần)", [1 / 3, 1 / 2], issuer.share),
  distanceRule("II.2", "kẻ dưới tên cơ quan: cân đối", [0, 0], issuer.offset),
  distanceRule("II.3", "số, ký hiệu giữa, dưới tên cơ quan", [0, 0], (pages) => [
    centreOffset(findLine(firstPage(pages), "Số:"), findLine(firstPage(pages), "HỢP TÁC XÃ VIỆT NAM")),
  ]),
  distanceRule("II.4", "địa danh giữa, dưới Quốc hiệu", [0, 0], (pages) => [
    centreOffset(findLine(firstPage(pages), "Hà Nội, ngày"), findLine(firstPage(pages), "CỘNG HÒA")),
  ]),
  distanceRule("II.4", "địa danh cùng hàng với số", [0, 0.5], (pages) => [
    Math.abs(findLine(firstPage(pages), "Hà Nội, ngày").bottom - findLine(firstPage(pages), "Số:").bottom),
  ]),
  distanceRule("II.5", "tên loại ở giữa", [111, 111], (pages) => [
    centreX({ ...findLine(firstPage(pages), "QUYẾT ĐỊNH") }),
  ]),
  ratioRule("II.5", "kẻ dưới trích yếu (lần)", [1 / 3, 1 / 2], subject.share),
  distanceRule("II.5", "kẻ dưới trích yếu: cân đối", [0, 0], subject.offset),
  distanceRule("II.6", "lùi đầu dòng", [10, 12.7], (pages) =>
    allBodyLines(pages)
      .filter(isParagraphStart)
      .map(({ left }) => left - textBounds.left),
  ),
  distanceRule("II.6", "canh đều lề trái", [textBounds.left, textBounds.left], (pages) =>
    allBodyLines(pages)
      .filter((line) => !isParagraphStart(line))
      .map(({ left }) => left),
  ),
  distanceRule("II.6", "canh đều lề phải", [textBounds.right, textBounds.right], (pages) =>
    linePairs(pages)
      .filter(([line, next]) => !isParagraphStart(next) && line.text.trim().includes(" "))
      .map(([line]) => line.right),
  ),
  ratioRule("II.6", "khoảng cách dòng (lần cỡ chữ)", [1.15, 1.725], (pages) =>
    linePairs(pages)
      .filter(([, next]) => !isParagraphStart(next))
      .map((pair) => pitch(pair) / fontSizeOf(pair[1])),
  ),
  distanceRule("II.6", "khoảng cách đoạn thêm, từ 6 pt", [6 * (25.4 / 72), 8], (pages) =>
    linePairs(pages)
      .filter(([line, next]) => isParagraphStart(next) && !line.text.includes("QUYẾT ĐỊNH:"))
      .filter(([line, next]) => next.top - line.bottom < 8)
      .map((pair) => pitch(pair) - 1.25 * fontSizeOf(pair[1])),
  ),
  distanceRule("II.8", "dấu không che chữ nào", [0, 0], (pages) => {
    const page = findSignaturePage(pages);
    const seal = page.bounds({ ...wholePage, top: 19 }, "red");
    return [seal ? page.inkIn(seal, "black") : 0];
  }),
  distanceRule("II.9", "Nơi nhận sát lề trái", [textBounds.left, textBounds.left + 1], (pages) =>
    closingBlocks(pages).map(({ recipients }) => recipients.left),
  ),
  distanceRule("II.9", "Nơi nhận ngang quyền hạn", [0, 1], (pages) =>
    closingBlocks(pages).map(({ recipients, capacity }) => Math.abs(recipients.top - capacity.top)),
  ),
  distanceRule("II.7", "quyền hạn ở nửa bên phải", [105, 192], (pages) =>
    closingBlocks(pages).flatMap(({ capacity: { left, right } }) => [left, right]),
  ),
  distanceRule("II.7", "họ tên giữa, dưới quyền hạn", [0, 0], (pages) =>
    closingBlocks(pages).map(({ capacity, name }) => centreOffset(capacity, name)),
  ),
  distanceRule("II.7", "chỗ ký giữa chức vụ và họ tên", [36, 45], (pages) =>
    closingBlocks(pages).map(({ title, name }) => name.top - title.bottom),
  ),
];

/** Finds the closing block: the recipient list on the left, the signer on the right. */
const closingBlocks = (pages: Pages) => {
  const page = findSignaturePage(pages);
  const capacities = page.lines.filter(({ text }) => /^(TM|KT)\. /u.test(text.trim()));
  return [
    {
      recipients: findLine(page, "Nơi nhận:"),
      capacity: capacities[0]!,
      title: page.lines.filter(({ text }) => /^(PHÓ )?CHỦ TỊCH\s*$/u.test(text.trim())).at(-1)!,
      name: page.lines.find(({ text }) => /^(Nguyễn Văn Mẫu|Trần Thị Thử Nghiệm)/u.test(text))!,
    },
  ];
};

/** Returns the page of a decision that carries the signature. */
export const findSignaturePage = (pages: Pages): RenderedPage =>
  pages.find(({ lines }) => lines.some(({ text }) => text.startsWith("Nơi nhận:")))!;
