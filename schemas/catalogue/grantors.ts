import type { Bilingual } from "../primitives.ts";

/** Who decides the catalogue's awards, from the nearest to the highest. */
export const awardGrantors = {
  "provincial-alliance": { vi: "Liên minh Hợp tác xã tỉnh", en: "Provincial Cooperative Alliance" },
  "peoples-committee": { vi: "Ủy ban nhân dân tỉnh", en: "Provincial People’s Committee" },
  "national-alliance": { vi: "Liên minh Hợp tác xã Việt Nam", en: "Vietnam Cooperative Alliance" },
  "prime-minister": { vi: "Thủ tướng Chính phủ", en: "Prime Minister" },
  president: { vi: "Chủ tịch nước", en: "State President" },
} as const satisfies Readonly<Record<string, Bilingual>>;

export type AwardGrantor = keyof typeof awardGrantors;
