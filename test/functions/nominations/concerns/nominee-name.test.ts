import { expect, it } from "vitest";
import { buildCommendationDocuments } from "#functions/submissions/draw/commendation-document.rules.ts";
import {
  buildSubmissionDocument,
  type SubmissionFacts,
} from "#functions/submissions/draw/submission-document.rules.ts";
import { replaceFormerNames } from "#schemas/rules/registry/nominee-name.rules.ts";

const unit = { id: "htx-po-ko", name: "HTX Pô Kô Mới", calledBefore: ["HTX Pô Kô", "HTX Hòa (Đắk Tô)"] };

it.each([
  ["Hợp tác xã PÔ KÔ", "HTX Pô Kô Mới"],
  ["Giám đốc hợp tác xã  Pô Kô, kiêm Kế toán HTX Hoà (Đắk Tô)", "Giám đốc HTX Pô Kô Mới, kiêm Kế toán HTX Pô Kô Mới"],
  ["Tổ 1 - HTX Pô Kô - xã Ia Chim", "Tổ 1 - HTX Pô Kô Mới - xã Ia Chim"],
  ["Giám đốc HTX Pô Kô Mới", "Giám đốc HTX Pô Kô Mới"],
  ["Giúp HTX Pô Kô 2 và HTX Pô Kông", "Giúp HTX Pô Kô 2 và HTX Pô Kông"],
])("prints “%s” as “%s”", (text, printed) => {
  expect(replaceFormerNames(text, unit)).toBe(printed);
});

const listed = { award: "COMMENDATION", merit: "Đưa HTX Pô Kô vượt kế hoạch" } as const;
const facts: SubmissionFacts = {
  alliance: { name: "Liên minh HTX tỉnh Kon Tum", province: "Kon Tum" },
  season: { kind: "annual", year: 2022 },
  number: 1,
  date: "2022-10-10",
  signer: { name: "Người Mẫu", signsAs: "own" },
  organisations: [unit],
  earlier: [],
  nominations: [
    { ...listed, nominee: { kind: "collective", name: "HTX Pô Kô", organisationId: unit.id } },
    {
      ...listed,
      nominee: { kind: "individual", name: "Lê An", position: "Kế toán HTX Pô Kô", organisationId: unit.id },
    },
  ],
};

it.each([buildSubmissionDocument, buildCommendationDocuments])("leaves no former name in %o", (build) => {
  const text = JSON.stringify(build(facts));
  expect(text).not.toMatch(/Pô Kô(?! Mới)/u);
  expect(text).toMatch(/"name":"HTX Pô Kô Mới","(?:unit|place)":"tỉnh Kon Tum"/iu);
});
