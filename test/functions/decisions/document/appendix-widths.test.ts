// @module-tag premerge

import { expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { drawSubmission } from "#functions/adapters/pdf/draw-submission.ts";
import type { PrintedAwardee } from "#schemas/documents/document.ts";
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

async function countLinesOfPost(rows: PrintedAwardee[]): Promise<number> {
  const decision = medalDecision(7);
  const pages = renderPages(await drawDecision({ ...decision, appendix: { ...decision.appendix!, rows } }), 30);
  const lines = pages.at(-1)!.lines.map(({ text }) => text.trim());
  const first = lines.findIndex((line) => line.startsWith("Bí thư"));
  return lines.findIndex((line) => line.startsWith("phường")) - first;
}

it.each([
  ["without merits", [person, colleague], 3],
  ["beside merits", [person, colleague].map((row) => ({ ...row, merit })), 4],
])("gives a long post room in the appendix %s", async (_, rows, lines) => {
  expect(await countLinesOfPost(rows)).toBe(lines);
});

it("gives a long post room in a submission's appendix", async () => {
  const paper = aSubmissionDocument();
  const rows = [{ name: person.name, unit: `${post}, ${person.place}`, merit }];
  const appendix = { ...paper.appendix, sections: [{ heading: "Đề nghị", rows }] };

  const pages = renderPages(await drawSubmission({ ...paper, appendix }), 30);

  const lines = pages.at(-1)!.lines.map(({ text }) => text.trim());
  expect(lines.find((line) => line.startsWith("Bí thư"))).toContain("Chi bộ, Chủ tịch");
});
