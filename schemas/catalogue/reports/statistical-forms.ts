import type { LocalDate } from "../../primitives.ts";
import type { SeasonKind } from "../../registry/registry.ts";
import type { AwardCode, NomineeKind } from "../awards.ts";

/** The subjects of the Ministry of Home Affairs' annual statistical forms on emulation. */
type FormSubject = "awards" | "campaigns" | "state";

/** One edition of the statistical forms, in force from a date. */
type StatisticalForms = {
  readonly source: string;
  readonly from: LocalDate;
  readonly codes: Readonly<Record<FormSubject, string>>;
  readonly campaigns: readonly CampaignLine[];
};

/**
 * A line of the campaign form. It counts all campaigns, those whose duration in months is in a half-open range, or
 * something that the records do not show.
 */
type CampaignLine = {
  readonly code: string;
  readonly title: string;
  readonly counts: "all" | "unknown" | readonly [from: number, before: number];
};

const sharedCampaignLines: readonly CampaignLine[] = [
  { code: "01", title: "Tổng số", counts: "all" },
  { code: "02", title: "1. Theo phạm vi: Toàn quốc", counts: "unknown" },
  { code: "03", title: "Bộ, ban, ngành, đoàn thể, địa phương", counts: "all" },
  { code: "06", title: "2. Theo thời hạn: Dưới 1 năm", counts: [0, 12] },
  { code: "07", title: "1 năm", counts: [12, 13] },
  { code: "08", title: "Từ 1 năm đến dưới 3 năm", counts: [13, 36] },
];
const byMethod = "3. Theo phương thức: Chuyên đề";
const everyYear = "Thường xuyên hằng năm";

/**
 * Newest first. Taken from copies, not the official gazette. The forms under circular 18/2025/TT-BNV of 08/10/2025 were
 * not found.
 */
const forms: readonly StatisticalForms[] = [
  {
    source: "Thông tư số 2/2023/TT-BNV ngày 23/3/2023",
    from: "2023-05-10",
    codes: {
      awards: "0603.N/BNV-TĐKT",
      campaigns: "0601.N/BNV-TĐKT",
      state: "0602.N/BNV-TĐKT",
    },
    campaigns: [
      ...sharedCampaignLines.slice(0, 3),
      { code: "04", title: "Cụm, khối thi đua", counts: "unknown" },
      { code: "05", title: "Cơ quan, tổ chức, đơn vị", counts: "unknown" },
      ...sharedCampaignLines.slice(3),
      { code: "09", title: "Từ 3 năm đến dưới 5 năm", counts: [36, 60] },
      { code: "10", title: "Từ 5 năm trở lên", counts: [60, Infinity] },
      { code: "11", title: byMethod, counts: "unknown" },
      { code: "12", title: everyYear, counts: "unknown" },
    ],
  },
  {
    source: "Thông tư số 03/2018/TT-BNV ngày 06/3/2018",
    from: "2018-03-06",
    codes: {
      awards: "0703.N/BNV-TĐKT",
      campaigns: "0701.N/BNV-TĐKT",
      state: "0702.N/BNV-TĐKT",
    },
    campaigns: [
      ...sharedCampaignLines,
      { code: "09", title: "Từ 3 năm trở lên", counts: [36, Infinity] },
      { code: "10", title: byMethod, counts: "unknown" },
      { code: "11", title: everyYear, counts: "unknown" },
    ],
  },
];

/** Returns the edition of the Ministry of Home Affairs' statistical forms in force on a date, if any. */
export const getStatisticalForms = (day: LocalDate): StatisticalForms | undefined =>
  forms.find(({ from }) => from <= day);

/** The campaign form's columns, by the level that launched the campaign. The Alliance's campaigns go in the second. */
export const campaignColumns = [
  "Cấp Trung ương (Hội đồng Thi đua - Khen thưởng Trung ương)",
  "Cấp bộ, ban, ngành, đoàn thể Trung ương, tỉnh, thành phố trực thuộc Trung ương",
] as const;

/** A column of an award form. One without awards is left for the desk to fill in. */
export type StatisticalColumn = { readonly title: string; readonly awards: readonly AwardCode[] };

/** The columns of the form on State awards, which the Alliance proposes but does not decide. */
export const stateAwardColumns: readonly StatisticalColumn[] = [
  {
    title: "Huân chương, huy chương (mỗi loại một cột)",
    awards: ["LABOUR_ORDER_1", "LABOUR_ORDER_2", "LABOUR_ORDER_3"],
  },
  { title: "Giải thưởng Hồ Chí Minh", awards: [] },
  { title: "Giải thưởng Nhà nước", awards: [] },
  { title: "Danh hiệu vinh dự Nhà nước", awards: [] },
  { title: "Cờ thi đua của Chính phủ", awards: ["FLAG_GOVERNMENT"] },
  { title: "Bằng khen của Thủ tướng Chính phủ", awards: ["MERIT_PM"] },
  { title: "Chiến sĩ thi đua toàn quốc", awards: [] },
  { title: "Hình thức khác", awards: [] },
];

/** The title of the statistical form on ministry-level awards. */
export const statisticalTitle =
  "Số lượng khen thưởng cấp bộ, ban, ngành, đoàn thể Trung ương và tỉnh, thành phố trực thuộc Trung ương";

/**
 * The award form's columns after the total, with the awards counted in each. Lower-level titles are assumed to count in
 * none.
 */
export const statisticalColumns: readonly StatisticalColumn[] = [
  { title: "Bằng khen", awards: ["MERIT_BCH", "MERIT_CHAIR"] },
  { title: "Chiến sĩ thi đua cấp bộ, cấp tỉnh", awards: ["FIGHTER_SECTOR"] },
  {
    title: "Cờ thi đua của bộ, ban, ngành, đoàn thể Trung ương, tỉnh, thành phố trực thuộc Trung ương",
    awards: ["FLAG_VCA"],
  },
  {
    title: "Huy hiệu (kỷ niệm chương) của bộ, ban, ngành, đoàn thể Trung ương, tỉnh, thành phố trực thuộc Trung ương",
    awards: ["MEDAL_COOP"],
  },
];

/** What a line of the award form counts. `unknown` lines are not in the records, so the desk fills them in. */
export type StatisticalCount = "all" | NomineeKind | SeasonKind | "unknown";

export type StatisticalLine = {
  readonly title: string;
  readonly code: string;
  readonly unit: string;
  readonly counts: StatisticalCount;
};

/** The lines of the statistical form on ministry-level awards, with their codes and units. */
export const statisticalLines: readonly StatisticalLine[] = [
  { title: "Tổng số", code: "01", unit: "", counts: "all" },
  { title: "1. Theo đối tượng: Tập thể", code: "02", unit: "Tập thể", counts: "collective" },
  { title: "Trong đó: Doanh nghiệp", code: "03", unit: "Doanh nghiệp", counts: "unknown" },
  { title: "Hộ gia đình", code: "04", unit: "Hộ", counts: "unknown" },
  { title: "Cá nhân", code: "05", unit: "Người", counts: "individual" },
  {
    title: "– Lãnh đạo cấp bộ, cấp tỉnh và tương đương trở lên",
    code: "06",
    unit: "Người",
    counts: "unknown",
  },
  {
    title: "– Lãnh đạo cấp vụ, sở, ngành và tương đương",
    code: "07",
    unit: "Người",
    counts: "unknown",
  },
  { title: "– Doanh nhân", code: "08", unit: "Người", counts: "unknown" },
  {
    title: "– Các cấp lãnh đạo khác từ phó phòng trở lên",
    code: "09",
    unit: "Người",
    counts: "unknown",
  },
  {
    title: "– Người trực tiếp công tác, lao động, học tập, chiến đấu và phục vụ chiến đấu",
    code: "10",
    unit: "Người",
    counts: "unknown",
  },
  { title: "2. Theo phương thức: Thường xuyên", code: "11", unit: "", counts: "annual" },
  { title: "Chuyên đề", code: "12", unit: "", counts: "thematic" },
  { title: "Đột xuất", code: "13", unit: "", counts: "ad-hoc" },
  { title: "Đối ngoại", code: "14", unit: "", counts: "unknown" },
  { title: "Cống hiến", code: "15", unit: "", counts: "unknown" },
  { title: "Niên hạn", code: "16", unit: "", counts: "unknown" },
  { title: "Kháng chiến", code: "17", unit: "", counts: "unknown" },
];

/** The lines of the form on State awards: by proposer, then the award form's lines with shifted codes. */
export const stateAwardLines: readonly StatisticalLine[] = [
  ...statisticalLines.slice(0, 1),
  {
    title: "Theo đơn vị trình: Bộ, ban, ngành, đoàn thể Trung ương",
    code: "02",
    unit: "Bộ, ngành",
    counts: "all",
  },
  {
    title: "Tỉnh, thành phố trực thuộc Trung ương",
    code: "03",
    unit: "Tỉnh, thành phố",
    counts: "unknown",
  },
  ...statisticalLines.slice(1).map(({ code, ...line }) => ({
    ...line,
    code: String(Number(code) + 4).padStart(2, "0"),
  })),
];
