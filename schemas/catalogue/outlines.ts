import type { Bilingual } from "../primitives.ts";
import type { OrganisationKind } from "../registry.ts";
import type { AwardCode, NomineeKind } from "./awards.ts";
import { womenFirst } from "./vote-rules.ts";

/** A question of an achievement report. Its answer stands on paper under `heading`. */
export type Question = {
  /** `achievements` is asked of everybody: the one answer that an old or imported nomination has. */
  readonly key: "about" | "achievements" | "methods" | "community";
  readonly heading: string;
  readonly ask: Bilingual;
  readonly help: Bilingual;
  readonly required: boolean;
};

/** A figure of a report, asked for the year and the one before. */
export type Figure = {
  readonly key: string;
  readonly label: Bilingual;
  /** Money is counted in millions of đồng; what is typed in billions or đồng is converted. */
  readonly money: boolean;
  readonly unit: Bilingual;
  /** Beyond this somebody has probably typed another unit. */
  readonly most: number;
  readonly required: boolean;
  /** Asked for the year alone, and only while it can decide between nominees who are equal; tells how. */
  readonly decides?: Bilingual;
};

/** What the achievement report of an award says, as questions that its writer can answer. */
export type Outline = {
  readonly questions: readonly Question[];
  readonly figures: readonly Figure[];
};

const people: Bilingual = { vi: "người", en: "people" };
const millions: Bilingual = { vi: "triệu đồng", en: "million đồng" };

const count = (key: string, vi: string, en: string, unit = people, required = false): Figure => ({
  key,
  label: { vi, en },
  unit,
  required,
  money: false,
  most: 1_000_000,
});
const money = (key: string, vi: string, en: string, most: number, required = false): Figure => ({
  key,
  label: { vi, en },
  unit: millions,
  required,
  money: true,
  most,
});

/** The share of women, of those whom `workers` counts. */
const women: Figure = {
  ...count("women", "Lao động nữ", "Women who work there"),
  decides: {
    vi: `Vì sao hỏi: khi các đơn vị bằng nhau mà chỉ còn một cờ, đơn vị có từ ${womenFirst.percent}% lao động là nữ được chọn trước (${womenFirst.citation}). Không ghi thì không được ưu tiên.`,
    en: `Why this is asked: where units are equal and one flag is left, a unit of whose workers ${womenFirst.percent}% or more are women comes first (${womenFirst.citation}). Without it there is no preference.`,
  },
};

const methods: Question = {
  key: "methods",
  heading: "Biện pháp, sáng kiến",
  ask: { vi: "Nhờ làm cách nào mà được như vậy?", en: "How was this achieved?" },
  help: {
    vi: "Cách làm mới, máy móc, thị trường, sự đoàn kết. Ví dụ: lắp tưới nhỏ giọt cho 12 ha; ký hợp đồng bán cho hai siêu thị từ tháng 3.",
    en: "New ways, machines, markets, unity. For example: drip irrigation on 12 ha; contracts with two supermarkets since March.",
  },
  required: true,
};
const community: Question = {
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

/** A cooperative, a union of them, a credit fund: what it earns and what its people live on. */
const business: Outline = {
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
      heading: "Thành tích nổi bật",
      ask: {
        vi: "Trong năm, đơn vị làm được việc gì nổi bật?",
        en: "What stands out in what the unit did this year?",
      },
      help: {
        vi: "Kể hai, ba việc, mỗi việc một dòng, có kết quả. Ví dụ: Xuất lô cà phê đầu tiên, 18 tấn. Mở xưởng sấy, thêm việc làm cho 9 người.",
        en: "Two or three things, one a line, with what came of them. For example: First export of coffee, 18 tons. A drying shop, work for 9 more people.",
      },
      required: true,
    },
    methods,
    community,
  ],
  figures: [
    count("members", "Thành viên", "Members", people, true),
    count("workers", "Lao động thường xuyên", "Permanent workers"),
    women,
    money("revenue", "Doanh thu", "Turnover", 1_000_000, true),
    money("profit", "Lợi nhuận", "Profit", 200_000),
    money("tax", "Nộp thuế, nộp ngân sách", "Taxes paid", 200_000),
    money("income", "Thu nhập một lao động mỗi tháng", "A worker’s monthly income", 100),
  ],
};

/** An alliance or a unit of one: whom it helped. */
const office: Outline = {
  questions: [
    {
      key: "about",
      heading: "Sơ lược về đơn vị",
      ask: {
        vi: "Đơn vị có nhiệm vụ gì, bao nhiêu người làm?",
        en: "What is the unit’s task, and how many work there?",
      },
      help: {
        vi: "Một hai câu là đủ. Ví dụ: Đại diện, hỗ trợ 120 hợp tác xã trong tỉnh; 3 phòng, 14 cán bộ.",
        en: "A sentence or two. For example: Represents and supports the province’s 120 cooperatives; 3 offices, staff of 14.",
      },
      required: true,
    },
    {
      key: "achievements",
      heading: "Thành tích nổi bật",
      ask: {
        vi: "Trong năm, đơn vị làm được việc gì nổi bật?",
        en: "What stands out in what the unit did this year?",
      },
      help: {
        vi: "Kể hai, ba việc, mỗi việc một dòng, có kết quả. Ví dụ: Giúp 28 hợp tác xã thành lập. Nối 15 hợp tác xã với siêu thị.",
        en: "Two or three things, one a line, with what came of them. For example: Helped found 28 cooperatives. Brought 15 together with supermarkets.",
      },
      required: true,
    },
    methods,
    community,
  ],
  figures: [
    {
      ...count("workers", "Người làm việc tại đơn vị", "Staff"),
      decides: { vi: "Để tính tỷ lệ nữ ở câu dưới.", en: "For the share of women, below." },
    },
    women,
    count("units", "Đơn vị thành viên", "Member units", { vi: "đơn vị", en: "units" }),
    count("founded", "Hợp tác xã mới thành lập", "Cooperatives founded", {
      vi: "hợp tác xã",
      en: "cooperatives",
    }),
    count("trained", "Lượt người được tập huấn", "People trained"),
    money("lent", "Vốn cho vay, hỗ trợ", "Loans and support", 1_000_000),
  ],
};

const person = (achievements: Pick<Question, "ask" | "help">, how: Question): Outline => ({
  questions: [
    {
      key: "about",
      heading: "Quá trình công tác",
      ask: {
        vi: "Người này làm việc gì, từ năm nào?",
        en: "What does this person do, and since when?",
      },
      help: {
        vi: "Một hai câu là đủ. Ví dụ: Kế toán từ năm 2012, Giám đốc hợp tác xã từ năm 2018.",
        en: "A sentence or two. For example: Accountant since 2012, director of the cooperative since 2018.",
      },
      required: false,
    },
    { key: "achievements", heading: "Thành tích đạt được", required: true, ...achievements },
    how,
  ],
  figures: [],
});

const ofTheYear: Pick<Question, "ask" | "help"> = {
  ask: {
    vi: "Trong năm, người này làm được việc gì nổi bật?",
    en: "What stands out in what this person did this year?",
  },
  help: {
    vi: "Kể hai, ba việc, mỗi việc một dòng, có kết quả. Ví dụ: Tìm được hai nơi mua mới, doanh thu tăng 20 %.",
    en: "Two or three things, one a line, with what came of them. For example: Found two new buyers, turnover up 20 %.",
  },
};
const optionalMethods: Question = { ...methods, required: false };

const worker = person(ofTheYear, optionalMethods);
const fighter = person(ofTheYear, {
  ...optionalMethods,
  heading: "Sáng kiến, giải pháp",
  ask: {
    vi: "Sáng kiến hoặc cách làm mới là gì, đem lại lợi ích gì?",
    en: "What is the initiative, and what has it brought?",
  },
  help: {
    vi: "Đúng tên ghi trên giấy chứng nhận sáng kiến. Ví dụ: “Sấy cà phê bằng vỏ trấu”, bớt 40 triệu đồng tiền điện mỗi vụ.",
    en: "Named as on its certificate. For example: “Drying coffee with rice husks”, 40 million đồng less for electricity a season.",
  },
});
const veteran = person(
  {
    ask: {
      vi: "Người này đã đóng góp gì cho hợp tác xã, trong bao nhiêu năm?",
      en: "What has this person done for cooperatives, and for how many years?",
    },
    help: {
      vi: "Ví dụ: 18 năm làm công tác hợp tác xã; vận động lập 6 hợp tác xã trong huyện.",
      en: "For example: 18 years of work for cooperatives; brought about six of them in the district.",
    },
  },
  optionalMethods,
);

const forPeople: Partial<Record<AwardCode, Outline>> = {
  FIGHTER_SECTOR: fighter,
  FIGHTER_BASE: fighter,
  MEDAL_COOP: veteran,
};

const offices: readonly OrganisationKind[] = ["unit", "provincial-alliance", "national-alliance"];

/** The outline for an award, by who is nominated and what body nominates. */
export const outlineOf = (
  award: AwardCode,
  nominee: NomineeKind,
  owner: OrganisationKind,
): Outline => {
  if (nominee === "individual") return forPeople[award] ?? worker;
  return offices.includes(owner) ? office : business;
};
