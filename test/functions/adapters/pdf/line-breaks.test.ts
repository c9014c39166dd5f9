import { expect, it } from "vitest";
import { fullWidth } from "#functions/adapters/pdf/drawing/measures.ts";
import { layoutTable } from "#functions/adapters/pdf/layout/table.ts";
import { breakLines } from "#functions/adapters/pdf/layout/typeset.ts";
import { renderMailBody } from "#functions/platform/mails/mail-body.ts";

const typed = "Bổ sung báo cáo.\nKý tên.\n\nĐóng dấu.";

it("starts a printed line where the writer did, and does not justify the one before", () => {
  const lines = breakLines([{ text: typed, style: "regular", size: 13 }], 400);
  expect(lines.map(({ words, last }) => [words.map(({ text }) => text).join(" "), last])).toEqual([
    ["Bổ sung báo cáo.", true],
    ["Ký tên.", true],
    ["Đóng dấu.", true],
  ]);
});

it("keeps a table's row of very many short lines on one page", () => {
  const blocks = layoutTable([{ title: "Lý do", share: 1 }], [["Ký.\n".repeat(200)]], fullWidth, 13);
  expect(Math.max(...blocks.map(({ height }) => height))).toBeLessThan(600);
});

it("keeps typed lines in an email's table and list", () => {
  const { html } = renderMailBody([
    { kind: "facts", rows: [{ label: "Lý do", value: typed }] },
    { kind: "list", items: [typed] },
  ]);
  expect(html.match(/báo cáo\.<br>Ký tên/gu)).toHaveLength(2);
});
