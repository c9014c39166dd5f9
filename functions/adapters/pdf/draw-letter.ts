import type { LetterDocument, LetterSection } from "#schemas/documents/letter-document.ts";
import { closeBody, punctuateList } from "#schemas/rules/paper-wording.rules.ts";
import { layoutLetterhead, layoutTitle, layoutRecipients, layoutSignatureColumn } from "./decree-parts.ts";
import { fullWidth, type HorizontalSpan, mm } from "./drawing/measures.ts";
import { createPdfBuilder } from "./file/pdf-builder.ts";
import { drawPages, paginate, signedByHand } from "./layout/draw-pages.ts";
import { sideBySide, keepWithNext, spacer, stackBlocks, type LayoutBlock } from "./layout/layout-block.ts";
import { layoutTable } from "./layout/table.ts";
import { layoutParagraph, layoutText } from "./layout/text-block.ts";

const size = 13;

/** Renders an official letter as a PDF, to be signed by hand. The output is deterministic. */
export async function drawLetter(content: LetterDocument): Promise<Uint8Array> {
  const document = await createPdfBuilder({
    title: `${content.kind}: ${content.subject}`,
    subject: content.subject,
    author: content.issuer.join(" "),
    keywords: [content.kind.toLocaleLowerCase("vi"), "thi đua", "khen thưởng"],
    date: content.date,
    data: content,
  });
  const last = content.parts.length - 1;
  const blocks = [
    ...layoutLetterhead(content),
    ...layoutTitle(content.kind, content.subject, 14),
    ...(content.address === undefined
      ? []
      : keepWithNext(
          layoutText([{ text: content.address, style: "bold", size }], fullWidth, {
            align: "centre",
            gap: 10,
          }),
        )),
    spacer(4),
    ...punctuateList(content.bases).flatMap((text) => layoutParagraph([{ text, style: "italic", size }])),
    ...content.parts.flatMap((part, index) => layoutPart(part, index === last)),
    ...layoutClosing(content),
  ];
  drawPages(document, signedByHand.mode, paginate(blocks));
  return document.finish();
}

function layoutPart({ heading, paragraphs, table: tableData }: LetterSection, isLast: boolean): LayoutBlock[] {
  const ended = isLast ? closeBody(paragraphs) : paragraphs;
  const text = ended.flatMap((line) => layoutParagraph([{ text: line, style: "regular", size }]));
  return [
    ...(heading === undefined ? [] : keepWithNext(layoutParagraph([{ text: heading, style: "bold", size }]))),
    // The signature must not be on a page without any body text.
    ...(isLast ? [...text.slice(0, -2), ...keepWithNext(text.slice(-2))] : text),
    ...(tableData === undefined ? [] : layoutNumberedTable(tableData)),
  ];
}

const layoutNumberedTable = ({ columns, rows }: NonNullable<LetterSection["table"]>): LayoutBlock[] => [
  { ...spacer(6), keep: true },
  ...layoutTable(
    [{ title: "TT", share: 1.1, align: "centre" }, ...columns],
    rows.map((cells, index) => [String(index + 1).padStart(2, "0"), ...cells]),
    fullWidth,
    12,
  ),
  spacer(4),
];

const left = { x: fullWidth.x, width: 70 * mm };
const right = { x: fullWidth.x + 74 * mm, width: fullWidth.width - 74 * mm };
const wideLeft = { x: fullWidth.x, width: 88 * mm };
const narrowRight = { x: fullWidth.x + 90 * mm, width: fullWidth.width - 90 * mm };

function layoutClosing({ endorsement, recipients, reporter, signature }: LetterDocument): LayoutBlock[] {
  const layoutOthers = (box: HorizontalSpan) =>
    endorsement ? layoutSignature({ ...endorsement, name: "" }, box) : layoutRecipients(recipients, box);
  const rows = reporter
    ? [
        sideBySide(layoutSignature(signature, wideLeft), layoutSignature(reporter, narrowRight)),
        stackBlocks(layoutOthers(fullWidth)),
      ]
    : [sideBySide(layoutOthers(left), layoutSignature(signature, right))];
  return rows.map((row) => ({ ...row, gap: 14, keep: true }));
}

function layoutSignature(signature: LetterDocument["signature"], box: HorizontalSpan) {
  const hint = signature.hint ?? "";
  const signatureSpace = stackBlocks([
    ...layoutText([{ text: hint, style: "italic", size: 12 }], box, { align: "centre" }),
    spacer(26 * mm),
  ]);
  return layoutSignatureColumn(signature, { box, size, signatureSpace });
}
