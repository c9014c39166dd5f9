import type { Appendix, DecisionDocument } from "#schemas/documents/document.ts";
import { buildAppendixTable, formatAppendixReference } from "#schemas/rules/paper-wording.rules.ts";
import { pdfkitFace as face } from "./pdfkit-face.ts";

type Margins = Readonly<Record<"top" | "bottom" | "left" | "right", number>>;

/** Renders a decision's appendix with pdfkit, repeating the table header on every page. */
export const renderAppendixWithPdfkit = (
  document: PDFKit.PDFDocument,
  paper: DecisionDocument,
  appendix: Appendix,
  margins: Margins,
): void => {
  document.addPage();
  const centred = { align: "center" } as const;
  document.font(face.bold).fontSize(14).text("Phụ lục", centred);
  document.text(appendix.title.toLocaleUpperCase("vi"), centred);
  document.font(face.italic).text(`(${formatAppendixReference(paper, appendix)})`, centred);

  const { columns, rows } = buildAppendixTable(appendix);
  const parts = columns.map(({ share }) => share);
  const whole = document.page.width - margins.left - margins.right;
  const unit = whole / parts.reduce((sum, part) => sum + part, 0);
  let top = document.y + 8;
  let page = 1;

  const drawRow = (cells: readonly string[], head: boolean) => {
    document.font(head ? face.bold : face.regular).fontSize(13);
    // PDFKit counts the space after a line's last word, which the product's typesetter does not.
    const trailingSpace = document.widthOfString(" ");
    const set = (at: number) => ({
      width: (parts[at] ?? 0) * unit - 8 + trailingSpace,
      align: head || at === 0 ? ("center" as const) : ("left" as const),
    });
    const height = Math.max(...cells.map((text, at) => document.heightOfString(text, set(at)))) + 6;
    if (top + height > document.page.height - margins.bottom) {
      document.addPage();
      page += 1;
      document.text(String(page), margins.left, 11 * (72 / 25.4), {
        width: whole,
        align: "center",
      });
      top = margins.top;
      drawRow(heads, true);
      document.font(face.regular);
    }
    let left = margins.left;
    for (const [at, text] of cells.entries()) {
      document.rect(left, top, (parts[at] ?? 0) * unit, height).stroke();
      document.text(text, left + 4, top + 2.5, set(at));
      left += (parts[at] ?? 0) * unit;
    }
    top += height;
  };

  const heads = columns.map(({ title }) => title);
  drawRow(heads, true);
  for (const row of rows) drawRow(row, false);
};
