import type { Bilingual } from "../../primitives.ts";
import type { OrganisationKind } from "../../registry/registry.ts";
import { type AwardCode, type NomineeKind, needsOnlyMerit, grantedAs } from "../awards.ts";
import { womenFirst } from "../votes/vote-rules.ts";
import { individualOutlines, workerOutline } from "./individual-outlines.ts";
import {
  achievementsHeadings,
  type OutlineFigure,
  type OutlineQuestion,
  type ReportOutline,
  methods,
} from "./outline-parts.ts";

const people: Bilingual = { vi: "người", en: "people" };
const millions: Bilingual = { vi: "triệu đồng", en: "million đồng" };

const countFigure = (key: string, vi: string, en: string, unit = people, required = false): OutlineFigure => ({
  key,
  label: { vi, en },
  unit,
  required,
  money: false,
  maxValue: 1_000_000,
});
const money = (key: string, vi: string, en: string, maxValue: number, required = false): OutlineFigure => ({
  key,
  label: { vi, en },
  unit: millions,
  required,
  money: true,
  period: "year",
  maxValue,
});

/** The number of women among `workers`. */
const women: OutlineFigure = {
  ...countFigure("women", "Lao động nữ", "Female workers"),
  tieBreakHint: {
    vi: `Vì sao hỏi: khi các đơn vị bằng nhau mà chỉ còn một cờ, đơn vị có từ ${womenFirst.percent}% lao động là nữ được chọn trước (${womenFirst.citation}). Không ghi thì không được ưu tiên.`,
    en: `Why we ask: if units are tied for the last flag, a unit where ${womenFirst.percent}% or more of the workers are women comes first (${womenFirst.citation}). If you leave this empty, no preference applies.`,
  },
};
const community: OutlineQuestion = {
  key: "community",
  heading: "Chăm lo thành viên, đóng góp cho cộng đồng",
  ask: {
    vi: "Đã giúp gì cho thành viên và địa phương?",
    en: "What was done for members and the community?",
  },
  help: {
    vi: "Ví dụ: đóng bảo hiểm cho 18 lao động; giúp 12 hộ thoát nghèo; góp 25 triệu đồng làm đường thôn. Không có thì để trống.",
    en: "For example: insurance for 18 workers; 12 households out of poverty; 25 million đồng for the village road. Leave empty if there is nothing.",
  },
  required: false,
};

/** The outline for a cooperative, a cooperative union or a credit fund. */
const businessOutline: ReportOutline = {
  questions: [
    {
      key: "about",
      heading: "Sơ lược về đơn vị",
      ask: {
        vi: "Đơn vị làm nghề gì, ở đâu, từ năm nào?",
        en: "What does the unit do, where, and since when?",
      },
      help: {
        vi: "Một hai câu là đủ. Ví dụ: Thành lập năm 2015 tại xã Đăk La; trồng, chế biến và bán cà phê.",
        en: "A sentence or two. For example: Founded in 2015 in Đăk La; grows, processes and sells coffee.",
      },
      required: true,
    },
    {
      key: "achievements",
      heading: achievementsHeadings.collective,
      ask: {
        vi: "Trong năm, đơn vị làm được việc gì nổi bật?",
        en: "What were the unit’s main achievements this year?",
      },
      help: {
        vi: "Kể hai, ba việc, mỗi việc một dòng, có kết quả. Ví dụ: Xuất lô cà phê đầu tiên, 18 tấn. Mở xưởng sấy, thêm việc làm cho 9 người.",
        en: "List two or three, one per line, with their results. For example: First export of coffee, 18 tons. Opened a drying shop, creating 9 jobs.",
      },
      required: true,
    },
    methods,
    community,
  ],
  figures: [
    countFigure("members", "Thành viên", "Members", people, true),
    countFigure("workers", "Lao động thường xuyên", "Permanent workers"),
    women,
    money("revenue", "Doanh thu", "Turnover", 1_000_000, true),
    money("profit", "Lợi nhuận", "Profit", 200_000),
    money("tax", "Nộp thuế, nộp ngân sách", "Taxes paid", 200_000),
    { ...money("income", "Thu nhập một lao động mỗi tháng", "Monthly income per worker", 100), period: "month" },
  ],
};

/** The outline for an alliance or one of its units. */
const officeOutline: ReportOutline = {
  questions: [
    {
      key: "about",
      heading: "Sơ lược về đơn vị",
      ask: {
        vi: "Đơn vị có nhiệm vụ gì, bao nhiêu người làm?",
        en: "What does the unit do, and how many people work there?",
      },
      help: {
        vi: "Một hai câu là đủ. Ví dụ: Đại diện, hỗ trợ 120 hợp tác xã trong tỉnh; 3 phòng, 14 cán bộ.",
        en: "A sentence or two. For example: Represents and supports the province’s 120 cooperatives; 3 offices, staff of 14.",
      },
      required: true,
    },
    {
      key: "achievements",
      heading: achievementsHeadings.collective,
      ask: {
        vi: "Trong năm, đơn vị làm được việc gì nổi bật?",
        en: "What were the unit’s main achievements this year?",
      },
      help: {
        vi: "Kể hai, ba việc, mỗi việc một dòng, có kết quả. Ví dụ: Giúp 28 hợp tác xã thành lập. Nối 15 hợp tác xã với siêu thị.",
        en: "List two or three, one per line, with their results. For example: Helped found 28 cooperatives. Connected 15 with supermarkets.",
      },
      required: true,
    },
    methods,
    community,
  ],
  figures: [
    {
      ...countFigure("workers", "Người làm việc tại đơn vị", "Staff"),
      tieBreakHint: {
        vi: "Để tính tỷ lệ nữ ở câu dưới.",
        en: "Used to calculate the share of women below.",
      },
    },
    women,
    countFigure("units", "Đơn vị thành viên", "Member units", { vi: "đơn vị", en: "units" }),
    countFigure("founded", "Hợp tác xã mới thành lập", "Cooperatives founded", {
      vi: "hợp tác xã",
      en: "cooperatives",
    }),
    countFigure("trained", "Lượt người được tập huấn", "People trained"),
    money("lent", "Vốn cho vay, hỗ trợ", "Loans and support", 1_000_000),
  ],
};

const officeKinds: readonly OrganisationKind[] = ["unit", "provincial-alliance", "national-alliance"];

/** Returns the achievement report outline for an award, kind of nominee and kind of nominating organisation. */
export function getReportOutline(award: AwardCode, nominee: NomineeKind, owner: OrganisationKind): ReportOutline {
  if (needsOnlyMerit(award)) return { questions: [], figures: [] };
  if (nominee === "individual") return individualOutlines[grantedAs(award)] ?? workerOutline;
  return officeKinds.includes(owner) ? officeOutline : businessOutline;
}
