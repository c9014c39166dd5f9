import type { Bilingual } from "../primitives.ts";
import type { SeasonKind } from "../registry/registry.ts";
import type { Slot } from "./documents/slots.ts";
import type { StageName } from "./stages.ts";

export type NomineeKind = "collective" | "individual";

/**
 * How documents word the award. A `title` is its name in quotation marks. Any other award is an
 * object (`as`), which the certificate prints in large letters above the inscription.
 */
type Conferral = "title" | { readonly as: string; readonly inscription?: string };

/** The definition of an award: eligible nominees, routes, required documents and signatory. */
export type Award = {
  /** The current name. Documents print the name of their day: see `awardNameOn`. */
  readonly name: Bilingual;
  readonly conferred: Conferral;
  /** The citation that documents use for recipients. An annual season appends its year. */
  readonly merits: string;
  readonly for: readonly NomineeKind[];
  /** The dossier slots that must be filled. */
  readonly required: readonly Slot[];
  readonly optional: readonly Slot[];
  readonly routes: Readonly<Record<SeasonKind, readonly StageName[]>>;
  /** The body named in the authority line and the signature block. */
  readonly signedFor: "executive-committee" | "chairman";
  /** A lifetime award: granted only once, and documents name no year. */
  readonly once: boolean;
  /** A prerequisite award that the nominee must have received for this many consecutive years. */
  readonly follows?: { readonly award: string; readonly years: number };
  /** Subject to a quota per cluster. */
  readonly perCluster: boolean;
  /** An annual award that requires a pledge for the year's campaign, if one was open. */
  readonly pledged: boolean;
  /** The percentage of votes that the decrees require. If absent, more than half. */
  readonly passingPercent?: number;
};

const collectiveSlots: readonly Slot[] = [
  "submission-letter",
  "achievement-report",
  "minutes",
  "score-sheet",
  "tax-confirmation",
];
const individualSlots: readonly Slot[] = ["submission-letter", "achievement-report", "minutes"];

const clusterRoute: readonly StageName[] = [
  "province-review",
  "cluster-vote",
  "appraisal",
  "council-vote",
  "decision",
];
const councilRoute: readonly StageName[] = [
  "province-review",
  "appraisal",
  "council-vote",
  "decision",
];
const directRoute: readonly StageName[] = ["province-review", "appraisal", "decision"];

const excellentMerits = "đã có thành tích xuất sắc trong phong trào thi đua";

const defineAward = ({
  vi,
  en,
  annual = councilRoute,
  ...definition
}: { readonly vi: string; readonly en: string; readonly annual?: readonly StageName[] } & Pick<
  Award,
  "for" | "conferred" | "merits"
> &
  Partial<Omit<Award, "name" | "routes">>): Award => ({
  name: { vi, en },
  required: definition.for.includes("collective") ? collectiveSlots : individualSlots,
  optional: ["evidence"],
  routes: { annual, thematic: councilRoute, "ad-hoc": directRoute },
  signedFor: "chairman",
  once: false,
  perCluster: false,
  pledged: definition.conferred === "title",
  ...definition,
});

/**
 * The catalogue of the Alliance's awards, and the only place that defines their routes, checklists
 * and wording.
 */
export const awards = {
  FLAG_VCA: defineAward({
    vi: "Cờ thi đua của Ban Chấp hành Liên minh Hợp tác xã Việt Nam",
    en: "Emulation Flag of the Executive Committee of the Vietnam Cooperative Alliance",
    conferred: { as: "Cờ thi đua" },
    merits: "đã có thành tích xuất sắc, tiêu biểu dẫn đầu phong trào thi đua",
    for: ["collective"],
    annual: clusterRoute,
    signedFor: "executive-committee",
    perCluster: true,
    pledged: true,
    passingPercent: 80,
  }),
  MERIT_BCH: defineAward({
    vi: "Bằng khen của Ban Chấp hành Liên minh Hợp tác xã Việt Nam",
    en: "Certificate of Merit of the Executive Committee",
    conferred: { as: "Bằng khen" },
    merits: excellentMerits,
    for: ["collective", "individual"],
    required: individualSlots,
    optional: ["score-sheet", "tax-confirmation", "evidence"],
    signedFor: "executive-committee",
  }),
  MERIT_CHAIR: defineAward({
    vi: "Bằng khen của Chủ tịch Liên minh Hợp tác xã Việt Nam",
    en: "Certificate of Merit of the Chairman",
    conferred: { as: "Bằng khen" },
    merits: excellentMerits,
    for: ["collective", "individual"],
    required: individualSlots,
    optional: ["score-sheet", "tax-confirmation", "evidence"],
  }),
  MEDAL_COOP: defineAward({
    vi: "Kỷ niệm chương “Vì sự nghiệp phát triển hợp tác xã”",
    en: "Medal “For the Cause of Cooperative Development”",
    conferred: { as: "Kỷ niệm chương", inscription: "“Vì sự nghiệp phát triển hợp tác xã”" },
    merits: "đã có nhiều đóng góp cho sự nghiệp phát triển hợp tác xã",
    for: ["individual"],
    required: ["submission-letter", "achievement-report"],
    once: true,
  }),
  FIGHTER_SECTOR: defineAward({
    vi: "Chiến sĩ thi đua (Bộ, ban, ngành, tỉnh)",
    en: "Emulation Fighter of the Sector",
    conferred: "title",
    merits: excellentMerits,
    for: ["individual"],
    required: [...individualSlots, "initiative"],
    follows: { award: "FIGHTER_BASE", years: 3 },
    passingPercent: 90,
  }),
  FIGHTER_BASE: defineAward({
    vi: "Chiến sĩ thi đua cơ sở",
    en: "Emulation Fighter at Grassroots Level",
    conferred: "title",
    merits: excellentMerits,
    for: ["individual"],
    required: [...individualSlots, "initiative"],
    passingPercent: 80,
  }),
  WORKER_ADV: defineAward({
    vi: "Lao động tiên tiến",
    en: "Advanced Worker",
    conferred: "title",
    merits: excellentMerits,
    for: ["individual"],
  }),
  TEAM_EXCELLENT: defineAward({
    vi: "Tập thể lao động xuất sắc",
    en: "Excellent Labour Team",
    conferred: "title",
    merits: excellentMerits,
    for: ["collective"],
    required: individualSlots,
  }),
  TEAM_ADV: defineAward({
    vi: "Tập thể lao động tiên tiến",
    en: "Advanced Labour Team",
    conferred: "title",
    merits: excellentMerits,
    for: ["collective"],
    required: individualSlots,
  }),
} as const satisfies Readonly<Record<string, Award>>;

export type AwardCode = keyof typeof awards;

export const isAwardCode = (text: string): text is AwardCode => Object.hasOwn(awards, text);

/** All award codes, in catalogue order. */
export const awardCodes: readonly AwardCode[] = Object.keys(awards).filter(isAwardCode);

/** Returns an award's definition, widened from its literal type to `Award`. */
export const getAward = (code: AwardCode): Award => awards[code];

const shortNames: Readonly<Partial<Record<AwardCode, Bilingual>>> = {
  FLAG_VCA: { vi: "Cờ thi đua", en: "Emulation Flag" },
  MERIT_BCH: { vi: "Bằng khen của Ban Chấp hành", en: "Executive Committee’s Certificate" },
  MERIT_CHAIR: { vi: "Bằng khen của Chủ tịch", en: "Chairman’s Certificate" },
  MEDAL_COOP: { vi: "Kỷ niệm chương", en: "Commemorative Medal" },
};

/** The name for captions and rows of lists. Documents always print the full name. */
export const shortAwardName = (code: AwardCode): Bilingual => shortNames[code] ?? awards[code].name;
