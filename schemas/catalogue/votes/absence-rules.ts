import type { Bilingual, LocalDate } from "../../primitives.ts";

/** The options of a member who cannot attend a vote: a written opinion or a deputy. */
export type AbsenceRule = {
  /** `counted`: a written opinion is a ballot, and its member is present for the quorum. */
  readonly written: "counted" | "not-counted";
  /**
   * `registered`: the deputy must hold a seat at the member's organisation. `named`: any person from that organisation.
   */
  readonly deputies: "none" | "registered" | "named";
  /** Describes to the member who is eligible as a deputy. */
  readonly deputyIs: Bilingual;
};

type DatedAbsenceRule = AbsenceRule & {
  readonly from: LocalDate;
  readonly until?: LocalDate;
  readonly body: "cluster" | "council";
  readonly source: Bilingual;
};

/**
 * Absence rules by date and voting body. Written opinions recorded in the minutes follow NĐ 98/2023 Art. 30. Whether
 * they count and who may deputise are defaults that an administrator may change here.
 */
export const absenceRules: readonly DatedAbsenceRule[] = [
  {
    from: "2017-10-01",
    body: "council",
    written: "counted",
    deputies: "named",
    deputyIs: {
      vi: "cấp phó hoặc người được giao phụ trách trong cùng đơn vị với ông/bà",
      en: "your deputy, or the person who acts for you in your own organisation",
    },
    source: {
      vi: "Quy chế Hội đồng Thi đua - Khen thưởng: thành viên vắng mặt gửi ý kiến bằng văn bản, hoặc cử người thay.",
      en: "Rules of the council: an absent member sends a written opinion or names a deputy.",
    },
  },
  {
    from: "2017-10-01",
    body: "cluster",
    written: "counted",
    deputies: "named",
    deputyIs: {
      vi: "Phó Chủ tịch hoặc người được giao phụ trách Liên minh HTX của ông/bà",
      en: "a vice chair of your alliance, or the person who acts for it",
    },
    source: {
      vi: "Quy ước hoạt động của Cụm thi đua: đơn vị vắng mặt gửi ý kiến bằng văn bản, hoặc cử cấp phó dự thay.",
      en: "Convention of the cluster: an absent unit sends a written opinion or its vice chair.",
    },
  },
];

/** A bloc follows the clusters' rule, but its members are units. */
export const blocDeputyIs: Bilingual = {
  vi: "người được giao phụ trách trong cùng đơn vị với ông/bà",
  en: "the person who acts for you in your own unit",
};
