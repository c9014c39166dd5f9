import type { Bilingual } from "../../primitives.ts";

/** A question of an achievement report. Its answer is printed under `heading`. */
export type OutlineQuestion = {
  /** Every report has `achievements`, the only answer that an older or imported nomination has. */
  readonly key: "about" | "achievements" | "methods" | "community";
  readonly heading: string;
  readonly ask: Bilingual;
  readonly help: Bilingual;
  readonly required: boolean;
};

/** A numeric field of an achievement report, requested for the award year and the year before. */
export type OutlineFigure = {
  readonly key: string;
  readonly label: Bilingual;
  /** Money is in millions of đồng. Input in billions or in đồng is converted. */
  readonly money: boolean;
  /** The time that an amount of money is for. */
  readonly period?: "month" | "year";
  readonly unit: Bilingual;
  /** A larger value was probably entered in another unit. */
  readonly maxValue: number;
  readonly required: boolean;
  /**
   * Set for a tie-break figure, and explains how it breaks ties. Requested only for the award year, and only while the
   * tie-break applies.
   */
  readonly tieBreakHint?: Bilingual;
};

/** The questions and figures that make up an award's achievement report. */
export type ReportOutline = {
  readonly questions: readonly OutlineQuestion[];
  readonly figures: readonly OutlineFigure[];
};

/** The achievement report's question on the nominee's measures and initiatives. */
export const methods: OutlineQuestion = {
  key: "methods",
  heading: "Biện pháp, sáng kiến",
  ask: { vi: "Đã làm thế nào để đạt kết quả đó?", en: "How was this achieved?" },
  help: {
    vi: "Cách làm mới, máy móc, thị trường, sự đoàn kết. Ví dụ: lắp tưới nhỏ giọt cho 12 ha; ký hợp đồng bán cho hai siêu thị từ tháng 3.",
    en: "New methods, machinery, markets or teamwork. For example: drip irrigation on 12 ha; contracts with two supermarkets since March.",
  },
  required: true,
};

/** A submitted version holds its report as text, in which one of these headings introduces the achievements. */
export const achievementsHeadings = { collective: "Thành tích nổi bật", individual: "Thành tích đạt được" } as const;
