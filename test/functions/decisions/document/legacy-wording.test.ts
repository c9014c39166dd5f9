import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { buildDecisionDocument } from "#functions/decisions/document/decision-document.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Amendment, Awardee, Decision } from "#schemas/decision.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { anId } from "#test/support/a-session.ts";
import { anApproval } from "../decision-fixture.ts";

const releasedAwards: readonly AwardCode[] = [
  "FLAG_VCA",
  "MERIT_BCH",
  "MERIT_CHAIR",
  "MEDAL_COOP",
  "FIGHTER_SECTOR",
  "FIGHTER_BASE",
  "WORKER_ADV",
  "TEAM_EXCELLENT",
  "TEAM_ADV",
];
const days = ["2018-05-10", "2019-11-17", "2023-12-31", "2024-01-01", "2025-07-01", "2026-12-01"];

const awardee = (index: number): Awardee => ({
  nominationId: anId("n", index),
  nominee: {
    kind: index % 2 === 0 ? "collective" : "individual",
    name: `Tên ${index}`,
    organisationId: `htx-${index}`,
  },
  organisationName: `HTX số ${index}`,
  province: "Kon Tum",
});

const amendment = (act: Amendment["act"], awardees: readonly Awardee[]): Amendment => ({
  act,
  decisionId: anId("d", 2),
  number: 4,
  date: "2018-01-02",
  subject: "Về việc tặng Cờ thi đua",
  changes: [{ nominationId: anId("n", 0), part: "name", from: "Tên 0", to: "Tên mới" }],
  whole: false,
  lines: awardees.map(({ nominee }) => ({ name: nominee.name })),
  reason: "Ghi nhầm",
  basis: "Điều 8 Quy chế",
  askedBy: "Liên minh HTX tỉnh",
});

const signedDecisions = (award: AwardCode, date: string): Decision[] =>
  [1, 3, 7].flatMap((length) => {
    const awardees = Array.from({ length }, (_, index) => awardee(index));
    const decision: Decision = {
      id: anId("d", 1),
      seasonId: "nam-2022",
      award,
      year: 2022,
      awardees,
      state: "published",
      approval: anApproval(`${date}T03:00:00.000Z`),
      number: 5,
      date,
      resumed: true,
      openedAt: `${date}T01:00:00.000Z`,
      version: 3,
    };
    const acts = ["correct", "change", "revoke"] as const;
    return [decision, ...acts.map((act) => ({ ...decision, amends: amendment(act, awardees) }))];
  });

describe("a decision signed under data format 1 or 2", () => {
  // Verification composes these texts again. If the digest changes, issued decisions stop verifying.
  it("is composed exactly as it was signed", () => {
    const hash = createHash("sha256");
    for (const day of days)
      for (const decision of releasedAwards.flatMap((award) => signedDecisions(award, day)))
        for (const kind of ["annual", "thematic", "ad-hoc"] as const) {
          const document = buildDecisionDocument({
            decision,
            season: { kind },
            organisations: [],
            council: kind === "ad-hoc" ? undefined : { bodyName: "Hội đồng", day },
            signer: { name: "Trần Thị Phó", signsAs: kind === "annual" ? "own" : "deputy" },
            day,
            mode: "draft",
            publicUrl: "",
          });
          hash.update(canonicalJson(document));
        }
    expect(hash.digest("hex")).toBe("25855caca78e05db7d9db4f19ee2a41e530973d3c95c9ddd6d8e9eb0dfa1f662");
  });
});

describe("a decision signed without an office in its terms, as all were until data format 21", () => {
  // The digest is that of release 0.20.0.
  it("is composed exactly as it was signed", () => {
    const hash = createHash("sha256");
    const day = "2026-12-01";
    const legalTerms = { bases: ["Căn cứ Luật Thi đua, khen thưởng"], prizeDong: { collective: 2, individual: 1 } };
    for (const decision of signedDecisions("MERIT_CHAIR", day)) {
      const document = buildDecisionDocument({
        decision: { ...decision, legalTerms },
        season: { kind: "annual" },
        organisations: [],
        council: { bodyName: "Hội đồng", day },
        signer: { name: "Trần Thị Phó" },
        day,
        mode: "draft",
        publicUrl: "",
      });
      hash.update(canonicalJson(document));
    }
    expect(hash.digest("hex")).toBe("6d87f8d7cb11908749b6451c9eefba2e4f1b88675a6b79c838217e073e30d501");
  });
});
