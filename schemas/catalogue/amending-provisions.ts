import type { AmendingAct } from "../nominations/nomination.ts";

/** A legal provision for amending or revoking issued decisions, with its period of validity. */
type AmendingProvision = {
  readonly acts: readonly AmendingAct[];
  readonly from: string;
  readonly until?: string;
  /** The citation as it appears in a decision. */
  readonly citation: string;
  /** A summary of the provision and the text that it was checked against. */
  readonly source: string;
};

/**
 * The provisions suggested to the desk, which may cite another. Under the decree on clerical work, wrong content is
 * corrected by a document of the same type, so a wrong name needs a decision. Errors of form alone need only an
 * official letter.
 */
export const amendingProvisions: readonly AmendingProvision[] = [
  {
    acts: ["correct", "change"],
    from: "2020-03-05",
    citation: "khoản 3 Điều 18 Nghị định số 30/2020/NĐ-CP của Chính phủ về công tác văn thư",
    source: "NĐ 30/2020/NĐ-CP, 18(3), read in stored public text",
  },
  {
    acts: ["revoke"],
    from: "2004-07-01",
    until: "2023-12-31",
    citation: "khoản 1 Điều 96 Luật Thi đua, khen thưởng",
    source: "Luật 15/2003/QH11, 96(1): false claims; read in the consolidated text 4/VBHN-VPQH",
  },
  {
    acts: ["revoke"],
    from: "2024-01-01",
    citation: "khoản 2 Điều 93 Luật Thi đua, khen thưởng",
    source: "Luật 06/2022/QH15, 93(2): false claims, forged papers, unlawful appraisal, findings",
  },
];
