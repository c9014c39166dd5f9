import type { OrganisationKind, SeasonKind } from "../../../schemas/registry/registry.ts";
import { defineMessages } from "../../platform/messages/catalogue.ts";
import type { ResultsPeriod } from "./period.rules.ts";

const inVietnamese = {
  kinds: {
    cooperative: "Hợp tác xã",
    "cooperative-union": "Liên hiệp hợp tác xã",
    "credit-fund": "Quỹ tín dụng nhân dân",
    unit: "Cơ quan, đơn vị trực thuộc",
    "provincial-alliance": "Liên minh HTX tỉnh, thành phố",
    "national-alliance": "Liên minh Hợp tác xã Việt Nam",
  } satisfies Readonly<Record<OrganisationKind, string>>,
  seasonKinds: {
    annual: "Thường xuyên",
    thematic: "Chuyên đề",
    "ad-hoc": "Đột xuất",
  } satisfies Readonly<Record<SeasonKind, string>>,
};

/** Messages for the half-year and annual results report: page, spreadsheet and Word tables. */
export const resultsMessages = defineMessages({
  vi: {
    ...inVietnamese,
    title: "Kết quả khen thưởng",
    lead: "Số liệu của báo cáo sơ kết sáu tháng và tổng kết năm, tính theo ngày ký quyết định. Phần kết quả đã viết sẵn trong tệp Word; phần còn lại Ban Tổ chức cán bộ viết tiếp.",
    period: ({ year, part }: ResultsPeriod) =>
      part === "year" ? `Cả năm ${year}` : `6 tháng ${part === "H1" ? "đầu" : "cuối"} năm ${year}`,
    filter: { label: "Chọn kỳ báo cáo", year: "Năm", part: "Kỳ" },
    parts: { H1: "6 tháng đầu năm", H2: "6 tháng cuối năm", year: "Cả năm" },
    running: (day: string) => `Kỳ này chưa kết thúc: số liệu tính đến ngày ${day}.`,
    changed: "Báo cáo này có thay đổi so với khi kết thúc kỳ",
    word: "Tải báo cáo Word (.docx)",
    sheet: "Tải bảng tính (.xlsx)",
    other: "Báo cáo công bằng: luân phiên, phiếu và điểm",
    writtenOut: "Phần lời văn của báo cáo",
    count: "Số lượng",
    collectives: "Tập thể",
    individuals: "Cá nhân",
    all: "Cộng",
    byAward: { title: "Theo danh hiệu, hình thức", award: "Danh hiệu, hình thức khen thưởng" },
    bySeason: { title: "Theo đợt xét", season: "Đợt xét", kind: "Phương thức" },
    clusters: {
      title: "Theo cụm, khối thi đua",
      name: "Cụm, khối thi đua",
      others: "Khối cơ quan, đơn vị trực thuộc và nơi ngoài các cụm",
    },
    provinces: {
      title: "Theo tỉnh, thành phố",
      name: "Tỉnh, thành phố",
      others: "Cơ quan, đơn vị trực thuộc",
    },
    byKind: { title: "Theo loại đơn vị", kind: "Loại đơn vị", share: "Tỷ lệ (%)" },
    byStage: {
      title: "Các khâu xét",
      stage: "Khâu",
      revision: "Đơn vị bổ sung hồ sơ",
      dealtWith: "Lượt hồ sơ",
      returned: "Trả lại",
      late: "Quá hạn",
      days: "Ngày làm việc bình quân",
    },
    lacking: {
      title: "Lý do trả lại",
      what: "Cần bổ sung",
      count: "Số lượt",
      text: "Nội dung khác",
    },
    showAll: (rows: number) => `Xem cả ${rows} dòng`,
    none: "Chưa có số liệu trong kỳ này.",
  },
  en: {
    kinds: {
      cooperative: "Cooperative",
      "cooperative-union": "Cooperative union",
      "credit-fund": "People’s credit fund",
      unit: "Office or unit of the Alliance",
      "provincial-alliance": "Provincial alliance",
      "national-alliance": "Vietnam Cooperative Alliance",
    },
    seasonKinds: { annual: "Annual", thematic: "Thematic", "ad-hoc": "Ad hoc" },
    title: "Award results",
    lead: "Figures for the half-year and annual reports, by the date on which decisions were signed. The Word file has the results section already written; the desk completes the rest.",
    period: ({ year, part }: ResultsPeriod) =>
      part === "year" ? `All of ${year}` : `${part === "H1" ? "First" : "Second"} half of ${year}`,
    filter: { label: "Choose a period", year: "Year", part: "Period" },
    parts: { H1: "First half", H2: "Second half", year: "Whole year" },
    running: (day: string) => `This period has not ended: figures are those up to ${day}.`,
    changed: "This report has changed since its period ended",
    word: "Download as Word (.docx)",
    sheet: "Download as a spreadsheet (.xlsx)",
    other: "Fairness report: rotation, votes and scores",
    writtenOut: "Written out",
    count: "Number",
    collectives: "Collectives",
    individuals: "Individuals",
    all: "All",
    byAward: { title: "By award", award: "Award" },
    bySeason: { title: "By season", season: "Season", kind: "Kind" },
    clusters: {
      title: "By cluster",
      name: "Cluster",
      others: "Units of the Alliance, and provinces in no cluster",
    },
    provinces: {
      title: "By province",
      name: "Province",
      others: "Offices and units of the Alliance",
    },
    byKind: { title: "By kind of unit", kind: "Kind of unit", share: "Share (%)" },
    byStage: {
      title: "Stages",
      stage: "Stage",
      revision: "Revision by the unit",
      dealtWith: "Dossiers",
      returned: "Returned",
      late: "Late",
      days: "Working days on average",
    },
    lacking: {
      title: "Reasons for returns",
      what: "Asked for",
      count: "Times",
      text: "Something else",
    },
    showAll: (rows: number) => `Show all ${rows} rows`,
    none: "There are no figures for this period yet.",
  },
});
