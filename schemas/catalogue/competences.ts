import type { Bilingual, LocalDate } from "../primitives.ts";
import type { OrganisationKind } from "../registry/registry.ts";
import type { AwardCode } from "./awards.ts";

/** The offices that grant awards. Nominations in this system go only to `alliance`. */
export const grantors = {
  alliance: {
    vi: "Liên minh Hợp tác xã Việt Nam",
    en: "the Vietnam Cooperative Alliance",
  },
  director: {
    vi: "Giám đốc (Tổng giám đốc) hợp tác xã",
    en: "the cooperative’s director",
  },
  "board-chair": {
    vi: "Chủ tịch Hội đồng quản trị",
    en: "the chair of its board",
  },
} as const satisfies Readonly<Record<string, Bilingual>>;

export const grantorCodes = ["alliance", "director", "board-chair"] as const;
type Grantor = (typeof grantorCodes)[number];

/** One office's power to grant some awards in some kinds of organisation. */
export type Competence = {
  readonly grantor: Grantor;
  readonly awards: readonly AwardCode[];
  /** The kinds of organisation whose people and collectives may receive the awards. */
  readonly within: readonly OrganisationKind[];
  /** The first and last day, both inclusive. An absent date sets no limit. */
  readonly from?: LocalDate | undefined;
  readonly until?: LocalDate | undefined;
  /** The provision that gives the power. Absent if the row rests on the Alliance's practice. */
  readonly citation?: Bilingual | undefined;
};

const cooperatives: readonly OrganisationKind[] = ["cooperative", "cooperative-union", "credit-fund"];
const offices: readonly OrganisationKind[] = ["unit", "provincial-alliance", "national-alliance"];
const grassrootsTitles: readonly AwardCode[] = ["WORKER_ADV", "FIGHTER_BASE", "TEAM_ADV"];

/** Law 39/2013/QH13 took effect on this day, as the consolidated text 16/VBHN-VPQH states. */
const law2013 = {
  from: "2014-06-01",
  until: "2023-12-31",
  citation: {
    vi: "Luật Thi đua, khen thưởng năm 2003, sửa đổi năm 2013",
    en: "the Law on Emulation and Commendation of 2003, as amended in 2013",
  },
} as const;

/** Who may grant which award, to whom and from which date. */
export const competences: readonly Competence[] = [
  {
    grantor: "alliance",
    // TEAM_ADV is here for a whole cooperative, which its own director cannot commend.
    awards: ["FLAG_VCA", "MERIT_BCH", "MERIT_CHAIR", "MEDAL_COOP", "FIGHTER_SECTOR", "TEAM_EXCELLENT", "TEAM_ADV"],
    within: [...cooperatives, ...offices],
  },
  { grantor: "alliance", awards: ["WORKER_ADV", "FIGHTER_BASE"], within: offices },
  { grantor: "director", awards: grassrootsTitles, within: cooperatives, ...law2013 },
  { grantor: "board-chair", awards: grassrootsTitles, within: cooperatives, ...law2013 },
  {
    grantor: "director",
    awards: grassrootsTitles,
    within: cooperatives,
    // Not checked against the amendments of Law 06/2026/QH16, in force from 2026-10-01.
    from: "2024-01-01",
    citation: {
      vi: "khoản 4 Điều 80 Luật Thi đua, khen thưởng năm 2022",
      en: "Article 80(4) of the Law on Emulation and Commendation of 2022",
    },
  },
];
