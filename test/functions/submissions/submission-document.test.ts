import { expect, it } from "vitest";
import { proceduralLegalBases } from "#functions/nominations/letters/bases.rules.ts";
import type { BlocRanking } from "#functions/submissions/draw/printed-order.rules.ts";
import { longLine } from "#schemas/documents/document.ts";
import { originalOffice } from "#schemas/law/awards-office.ts";
import { aSubmissionDocument } from "#test/support/a-submission.ts";

const citation = {
  number: "07/TTr-LMHTX",
  date: "2026-02-05",
  issuer: "Liên minh Hợp tác xã tỉnh Bình Sơn",
};

it("names the issuer in full, and the deputy who signs for the chairman", () => {
  expect(aSubmissionDocument()).toMatchObject({
    issuer: ["LIÊN MINH HỢP TÁC XÃ", "TỈNH BÌNH SƠN"],
    address: "Kính gửi: Liên minh Hợp tác xã Việt Nam",
    signature: { instead: "KT. CHỦ TỊCH", title: "PHÓ CHỦ TỊCH", name: "Trần Thị Bình" },
    appendix: {
      reference: `Kèm theo Tờ trình số 07/TTr-LMHTX ngày 05 tháng 02 năm 2026 của ${citation.issuer}`,
    },
  });
});

it("lists each nominee under their award, with their own or the standard merit line", () => {
  const [flag, certificate] = aSubmissionDocument().appendix.sections;
  expect(flag?.rows[0]?.merit).toBe("Dẫn đầu phong trào thi đua Khối hợp tác xã năm 2025");
  expect(certificate?.rows[0]?.unit).toBe("Giám đốc, HTX Nông nghiệp Hương Sen, xã An Lạc, tỉnh Bình Sơn");
  expect(certificate?.rows[0]?.merit).toMatch(/^Đã .* năm 2025$/u);
});

it("cites the submission that it supplements", () => {
  const { subject, paragraphs } = aSubmissionDocument({ number: 9, earlier: [citation] });
  expect(subject).toBe("Về việc đề nghị bổ sung khen thưởng năm 2025");
  expect(paragraphs[0]).toContain("bổ sung Tờ trình số 07/TTr-LMHTX ngày 05 tháng 02 năm 2026");
});

it("is cited by a decision before the desk, whose line is unchanged without it", () => {
  expect(proceduralLegalBases(originalOffice, undefined)).toEqual(["Theo đề nghị của Trưởng Ban Tổ chức cán bộ"]);
  expect(proceduralLegalBases(originalOffice, undefined, [citation])).toEqual([
    `Theo đề nghị của ${citation.issuer} tại Tờ trình số 07/TTr-LMHTX ngày 05 tháng 02 năm 2026 và của Trưởng Ban Tổ chức cán bộ`,
  ]);
});

it("fits into a decision that cites every province", () => {
  const lines = proceduralLegalBases(
    originalOffice,
    undefined,
    Array.from({ length: 63 }, () => citation),
  );
  expect(lines.filter((line) => !longLine.safeParse(line).success)).toEqual([]);
  expect(lines.join().match(/Tờ trình số/gu)).toHaveLength(63);
});

it("names the bloc, the rank and the minutes of each unit that a bloc ranked", () => {
  const ranked = (name: string, ranking: Pick<BlocRanking, "minutedRank" | "rank">) =>
    ({
      award: "FLAG_PROVINCE",
      nominee: { kind: "collective", name, organisationId: "huong-sen" },
      merit: "Tăng doanh thu",
      ranking: { voteId: "m-1", bloc: "Khối thi đua số 1", date: "2026-01-09", ...ranking },
    }) as const;
  const { bases, appendix } = aSubmissionDocument({
    nominations: [ranked("HTX An", { rank: 1 }), ranked("HTX Bình", { rank: 2, minutedRank: 3 })],
  });
  expect(bases.filter((basis) => basis.includes("Biên bản"))).toEqual([
    "Căn cứ Biên bản bình xét ngày 09 tháng 01 năm 2026 của Khối thi đua số 1",
  ]);
  expect(appendix.sections[0]?.rows.map(({ merit }) => merit)).toEqual([
    "Tăng doanh thu. Xếp thứ 1 trong Khối thi đua số 1 (Biên bản ngày 09/01/2026)",
    "Tăng doanh thu. Xếp thứ 2 trong Khối thi đua số 1 (Biên bản ngày 09/01/2026 xếp thứ 3; đơn vị xếp trên đã rút hồ sơ)",
  ]);
});

it("lists ranked units by bloc and rank, before the others", () => {
  const unit = (name: string, bloc?: string, rank = 1) =>
    ({
      award: "MERIT_PROVINCE",
      nominee: { kind: "collective", name, organisationId: "huong-sen" },
      ranking: bloc === undefined ? undefined : { voteId: "m-1", bloc, date: "2026-01-09", rank },
    }) as const;
  const { appendix } = aSubmissionDocument({
    nominations: [
      unit("HTX An"),
      unit("HTX Bình", "Khối 10", 2),
      unit("HTX Cúc", "Khối 2", 3),
      unit("HTX Dừa", "Khối 2", 2),
      { ...unit("HTX Sen", "Khối 2"), award: "FLAG_PROVINCE" },
    ],
  });
  expect(appendix.sections.map(({ rows }) => rows.map(({ name }) => name))).toEqual([
    ["HTX Sen"],
    ["HTX Dừa", "HTX Cúc", "HTX Bình", "HTX An"],
  ]);
});

it.each([
  ["annual", "Thi đua", /^Liên minh/u],
  ["thematic", "Hội chợ", /^Trong đợt khen thưởng “Hội chợ” năm 2025, Liên minh/u],
  ["ad-hoc", "Chống bão 2025", /^Trong đợt khen thưởng “Chống bão 2025”, Liên minh/u],
] as const)("names its season unless that is annual: %s", (kind, name, opening) => {
  expect(aSubmissionDocument({ season: { kind, name, year: 2025 } }).paragraphs[0]).toMatch(opening);
});
