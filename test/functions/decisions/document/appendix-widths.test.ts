// @module-tag premerge

import { expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { drawSubmission } from "#functions/adapters/pdf/draw-submission.ts";
import { buildAppendixTable } from "#schemas/rules/paper-wording.rules.ts";
import { aSubmissionDocument } from "#test/support/a-submission.ts";
import { renderPages } from "../../adapters/pdf/render-pages.ts";
import { medalDecision } from "../../adapters/pdf/sample-decisions.ts";

const post = "Bí thư Chi bộ, Chủ tịch Hội đồng quản trị Hợp tác xã vận tải Đồng Tâm";
const person = { name: "Ông Dương Công Bảy", kind: post, place: "phường Pleiku, tỉnh Gia Lai" };
const colleague = {
  name: "Bà Nguyễn Thị Mỹ Duyên",
  kind: "Kế toán",
  place: "HTX Nông nghiệp và Dịch vụ Hương Sen, xã Đak Đoa, tỉnh Gia Lai",
};
const merit = "Đã có thành tích xuất sắc trong phát triển kinh tế tập thể năm 2026";

it.each([
  ["without merits", [person, colleague]],
  ["beside merits", [person, colleague].map((row) => ({ ...row, merit }))],
])("keeps a name on one row of the appendix %s", async (_, rows) => {
  const decision = medalDecision(7);
  const pages = renderPages(await drawDecision({ ...decision, appendix: { ...decision.appendix!, rows } }), 30);
  expect(pages.at(-1)!.lines.map(({ text }) => text.trim())).toContainEqual(expect.stringContaining(person.name));
});

it("gives post, unit and place one column", () => {
  const { columns, rows } = buildAppendixTable({ rows: [person, { name: "HTX Hương Sen", place: "tỉnh Gia Lai" }] });
  expect(columns.at(-1)?.title).toBe("Chức vụ, đơn vị, địa phương");
  expect(rows).toEqual([
    ["01", person.name, `${post}, ${person.place}`],
    ["02", "HTX Hương Sen", "tỉnh Gia Lai"],
  ]);
});

it("names no post in the heading of a list of collectives", () => {
  const { columns } = buildAppendixTable({ rows: [{ name: "HTX Hương Sen", place: "tỉnh Gia Lai" }] });
  expect(columns.at(-1)?.title).toBe("Đơn vị, địa phương");
});

it("gives a long post room in a submission's appendix", async () => {
  const paper = aSubmissionDocument();
  const rows = [{ name: person.name, unit: `${post}, ${person.place}`, merit }];
  const appendix = { ...paper.appendix, sections: [{ heading: "Đề nghị", rows }] };

  const pages = renderPages(await drawSubmission({ ...paper, appendix }), 30);

  const lines = pages.at(-1)!.lines.map(({ text }) => text.trim());
  expect(lines.find((line) => line.startsWith("Bí thư"))).toContain("Chi bộ, Chủ tịch");
});
