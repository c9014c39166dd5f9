import { expect, it } from "vitest";
import { getDefaultAddressee, isPassedOn, suggestIssuer } from "#functions/submissions/draw/addressee.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { aSubmissionDocument } from "#test/support/a-submission.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";

it.each([
  ["MERIT_PROVINCE", "Chủ tịch Ủy ban nhân dân tỉnh Gia Lai", "the grantor"],
  ["MERIT_PROVINCE", "Uỷ ban Nhân dân thành phố Huế", "the grantor"],
  ["FLAG_PROVINCE", "UBND TP. Cần Thơ", "the grantor"],
  ["FLAG_PROVINCE", "Chủ tịch tỉnh", "the grantor"],
  ["MERIT_PROVINCE", "Chủ tịch UBND tỉnh (qua Sở Nội vụ)", "several"],
  ["MERIT_PROVINCE", "UBND tỉnh qua Sở Nội vụ", "several"],
  ["MERIT_PROVINCE", "UBND tỉnh và Sở Nội vụ", "several"],
  ["MERIT_PROVINCE", "Sở Nội vụ; UBND tỉnh", "several"],
  ["MERIT_PROVINCE", "Ban Thi đua - Khen thưởng, UBND tỉnh", "several"],
  ["MERIT_PROVINCE", "Sở Nội vụ tỉnh Gia Lai", "another"],
  ["MERIT_PROVINCE", "Văn phòng UBND tỉnh", "another"],
  ["MERIT_PROVINCE", "Văn phòng Chủ tịch UBND tỉnh", "another"],
  ["MERIT_PROVINCE", "Chủ tịch Hội đồng Thi đua - Khen thưởng tỉnh", "another"],
  ["MERIT_PROVINCE", "UBND huyện Đắk Hà", "another"],
  ["MEDAL_COOP_PAPER", "Liên minh Hợp tác xã Việt Nam", "the grantor"],
  ["MEDAL_COOP_PAPER", "Thường trực Liên minh HTX Việt Nam", "the grantor"],
  ["MEDAL_COOP_PAPER", "Ban Tổ chức cán bộ Liên minh HTX Việt Nam", "another"],
  ["FLAG_GOVERNMENT", "Thủ tướng Chính phủ", "the grantor"],
  ["FLAG_GOVERNMENT", "Chủ tịch UBND tỉnh", "another"],
] as const)("takes the addressee of %s, %s, for %s", (award, addressee, named) => {
  expect(isPassedOn(award, addressee)).toBe(named === "another");
  expect(suggestIssuer({ addressee, entries: [{ name: "An", award }] })).toBe(named === "the grantor" ? addressee : "");
});

it("offers no issuer if the addressee grants only some of the awards", () => {
  const entries = (["MERIT_PROVINCE", "FLAG_GOVERNMENT"] as const).map((award) => ({ name: "An", award }));
  expect(suggestIssuer({ addressee: "UBND tỉnh", entries })).toBe("");
});

it.each([
  ["Sở Nội vụ", "xem xét, trình cấp có thẩm quyền tặng", "xem xét, trình cấp có thẩm quyền quyết định."],
  ["UBND tỉnh", "xem xét tặng", "xem xét, quyết định."],
])("words what it asks of %s", (addressee, request, closing) => {
  const nominee = { kind: "collective", name: "HTX An", organisationId: "huong-sen" } as const;
  const { paragraphs } = aSubmissionDocument({ addressee, nominations: [{ award: "MERIT_PROVINCE", nominee }] });
  expect(paragraphs[0]).toContain(`${addressee} ${request}`);
  expect(paragraphs.at(-1)).toBe(`Kính trình ${addressee} ${closing}`);
});

it.each([
  ["lm-kon-tum", "MERIT_PM", "Chủ tịch Ủy ban nhân dân tỉnh Kon Tum"],
  ["lm-kon-tum", "MEDAL_COOP_PAPER", "Liên minh Hợp tác xã Việt Nam"],
  [nationalAllianceId, "MERIT_PM", "Thủ tướng Chính phủ"],
] as const)("addresses a proposal of %s for %s to %s by default", (id, award, addressee) => {
  const alliance = sampleRegistry.organisations.find((one) => one.id === id)!;
  expect(getDefaultAddressee(alliance, award)).toBe(addressee);
});
