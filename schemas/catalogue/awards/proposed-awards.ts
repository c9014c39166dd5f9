import type { StageName } from "../stages.ts";
import { type Award, defineAward, excellentMerits, individualSlots } from "./define-award.ts";

const inEverySeason = (...route: readonly StageName[]): Award["routes"] => ({
  annual: route,
  thematic: route,
  "ad-hoc": route,
});

export const provinceRoutes = inEverySeason("province-review", "dispatch");
/** A province's nominee takes the first stage, and a national unit the next two. */
const stateRoutes = inEverySeason("province-review", "appraisal", "council-vote", "dispatch");

const leadingMerits = "đã có thành tích xuất sắc, tiêu biểu dẫn đầu phong trào thi đua";

const meritCertificate = {
  conferred: { as: "Bằng khen" },
  merits: excellentMerits,
  for: ["collective", "individual"],
  required: individualSlots,
  optional: ["score-sheet", "tax-confirmation", "evidence"],
} as const;

const labourOrder = (vi: string, en: string): Award =>
  defineAward({
    ...meritCertificate,
    vi: `Huân chương Lao động hạng ${vi}`,
    en: `Labour Order, ${en} Class`,
    grantor: "president",
    conferred: { as: "Huân chương Lao động", inscription: `hạng ${vi}` },
    merits: "đã có thành tích xuất sắc trong lao động, sáng tạo, xây dựng Tổ quốc",
    routes: stateRoutes,
  });

/** The awards that are decided on paper, outside this system. Their routes end with `dispatch`. */
export const proposedAwards = {
  COMMENDATION: defineAward({
    vi: "Giấy khen của Liên minh Hợp tác xã tỉnh",
    en: "Letter of Commendation of the Provincial Cooperative Alliance",
    grantor: "provincial-alliance",
    conferred: { as: "Giấy khen" },
    merits: "đã có thành tích trong phong trào thi đua",
    for: ["collective", "individual"],
    required: [],
    routes: provinceRoutes,
  }),
  MERIT_PROVINCE: defineAward({
    ...meritCertificate,
    vi: "Bằng khen của Chủ tịch Ủy ban nhân dân tỉnh",
    en: "Certificate of Merit of the Chairman of the Provincial People’s Committee",
    grantor: "peoples-committee",
    routes: provinceRoutes,
  }),
  FLAG_PROVINCE: defineAward({
    vi: "Cờ thi đua của Ủy ban nhân dân tỉnh",
    en: "Emulation Flag of the Provincial People’s Committee",
    grantor: "peoples-committee",
    conferred: { as: "Cờ thi đua" },
    merits: leadingMerits,
    for: ["collective"],
    routes: inEverySeason("province-review", "cluster-vote", "dispatch"),
    perCluster: true,
    runnerUp: "MERIT_PROVINCE",
  }),
  FLAG_GOVERNMENT: defineAward({
    vi: "Cờ thi đua của Chính phủ",
    en: "Emulation Flag of the Government",
    grantor: "prime-minister",
    conferred: { as: "Cờ thi đua" },
    merits: leadingMerits,
    for: ["collective"],
    routes: stateRoutes,
  }),
  MERIT_PM: defineAward({
    ...meritCertificate,
    vi: "Bằng khen của Thủ tướng Chính phủ",
    en: "Certificate of Merit of the Prime Minister",
    grantor: "prime-minister",
    routes: stateRoutes,
  }),
  LABOUR_ORDER_3: labourOrder("Ba", "Third"),
  LABOUR_ORDER_2: labourOrder("Nhì", "Second"),
  LABOUR_ORDER_1: labourOrder("Nhất", "First"),
} as const satisfies Readonly<Record<string, Award>>;
