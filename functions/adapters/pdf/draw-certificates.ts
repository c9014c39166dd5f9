import type { CertificateHolder, PrintedCertificates } from "#schemas/documents/certificate-document.ts";
import { nationalHeading } from "#schemas/documents/national-heading.ts";
import { formatDocumentDate, formatDocumentNumber } from "#schemas/rules/paper-wording.rules.ts";
import { layoutSignatureColumn } from "./decree-parts.ts";
import { certificateColours, drawCertificateBorder, certificateTextInset } from "./drawing/certificate-border.ts";
import { type HorizontalSpan, mm, a4Portrait, type PageSize } from "./drawing/measures.ts";
import type { Pen } from "./drawing/pen.ts";
import { type PdfBuilder, createPdfBuilder } from "./file/pdf-builder.ts";
import { type LayoutBlock, stackBlocks } from "./layout/layout-block.ts";
import { layoutUnderline, layoutText } from "./layout/text-block.ts";
import type { TextRun } from "./layout/typeset.ts";
import { layoutSealArea } from "./seal-area.ts";
import { layoutVerificationBlock } from "./verification-block.ts";

/** A4 landscape. */
const landscape: PageSize = { width: a4Portrait.height, height: a4Portrait.width };

const inner: HorizontalSpan = {
  x: certificateTextInset,
  width: landscape.width - 2 * certificateTextInset,
};
const recordBox: HorizontalSpan = { x: inner.x + 4 * mm, width: 92 * mm };
const signature: HorizontalSpan = { x: inner.x + inner.width - 108 * mm, width: 108 * mm };
const middle: HorizontalSpan = { x: inner.x + 8 * mm, width: inner.width - 16 * mm };
const [top, bottom] = [certificateTextInset, landscape.height - certificateTextInset];

/** Renders a decision's certificates as a PDF, one page per awardee. The output is deterministic. */
export async function drawCertificates(content: PrintedCertificates): Promise<Uint8Array> {
  const document = await createPdfBuilder({
    title: content.words.title,
    subject: content.merit,
    author: content.issuer.join(" "),
    keywords: [content.award.toLocaleLowerCase("vi"), "thi đua", "khen thưởng"],
    date: content.date,
    data: content,
  });
  for (const holder of content.holders) {
    const pen = document.addPage(landscape);
    // Anchored at the bottom edge, because the border is drawn in PDF coordinates.
    if (!content.isBorderless) pen.drawShared("border", landscape.height, drawCertificateBorder);
    drawTexts(pen, content, holder, document);
    if (content.mode === "mock") drawSampleNotice(pen, content.words.sample);
  }
  return document.finish();
}

function drawTexts(pen: Pen, content: PrintedCertificates, holder: CertificateHolder, document: PdfBuilder) {
  const signatureBlock = stackBlocks(layoutSignature(content, document, signature));
  const [above, below] = [layoutDecisionNumber(content, recordBox), layoutQrCode(content, recordBox)];
  const roll = bottom - below.height - rollHeight;

  const head = layoutHeading(content, inner);
  head.draw(pen, top);
  const bodyArea = { from: top + head.height + 10, to: bottom - signatureBlock.height - 12 };
  const body = layoutBody(content, holder, middle, bodyArea.to - bodyArea.from);
  body.draw(pen, bodyArea.from + (bodyArea.to - bodyArea.from - body.height) / 2);

  signatureBlock.draw(pen, bottom - signatureBlock.height);
  above.draw(pen, roll - above.height);
  layoutRollNumber(content, holder, recordBox).draw(pen, roll);
  below.draw(pen, bottom - below.height);
}

/** Draws the sample notice outside the border, where it is visible but covers nothing. */
function drawSampleNotice(pen: Pen, text: string) {
  const line = layoutText([{ text, style: "regular", size: 8.5 }], inner, { align: "centre" });
  stackBlocks(line).draw(pen, landscape.height - 7.4 * mm);
}

const line = (text: string, box: HorizontalSpan) =>
  layoutText([{ text, style: "regular", size: 12 }], box, { leading: 1.25 });

/** Lays out the decision's number and date, at the lower left. */
function layoutDecisionNumber(content: PrintedCertificates, box: HorizontalSpan): LayoutBlock {
  const { words: messages, number, code, date } = content;
  return stackBlocks([
    ...line(`${messages.decision} ${formatDocumentNumber(number)}/${code}`, box),
    ...line(formatDocumentDate(date), box),
  ]);
}

/** The height reserved for the roll number, which differs per awardee. */
const rollHeight = 12 * 1.25 + 3 * mm;

/** Lays out the awardee's number in the roll of honour, below the decision's number and date. */
const layoutRollNumber = (
  { words: messages }: Pick<PrintedCertificates, "words">,
  { rollNumber }: CertificateHolder,
  box: HorizontalSpan,
): LayoutBlock => stackBlocks(line(`${messages.roll} ${rollNumber}`, box));

/** Lays out the QR code for verifying the decision. */
const layoutQrCode = ({ verifyUrl }: PrintedCertificates, box: HorizontalSpan): LayoutBlock =>
  stackBlocks(layoutVerificationBlock({ verifyUrl }, box));

/** Lays out the place, date, title, signature and seal area, and name, at the lower right. */
const layoutSignature = (content: PrintedCertificates, document: PdfBuilder, box: HorizontalSpan): LayoutBlock[] => [
  ...layoutText([{ text: `${content.place}, ${formatDocumentDate(content.date)}`, style: "italic", size: 14 }], box, {
    align: "centre",
  }),
  ...layoutSignatureColumn(content.signature, {
    box,
    size: 14,
    signatureSpace: withoutSignatureField(layoutSealArea(content, document, box)),
  }),
];

/** Certificates are signed and sealed on paper, so the PDF gets no signature field. */
const withoutSignatureField = (block: LayoutBlock): LayoutBlock => ({
  ...block,
  draw: (pen, top) => {
    block.draw({ ...pen, addSignatureField: () => undefined }, top);
  },
});

type Text = Pick<PrintedCertificates, "authority" | "act" | "award" | "inscription" | "merit">;

/** Lays out the state name, motto and awarding authority at the top. */
function layoutHeading({ authority }: Pick<Text, "authority">, box: HorizontalSpan): LayoutBlock {
  const line = (text: string, size: number, gap = 0) =>
    layoutText([{ text, style: "bold", size }], box, { align: "centre", gap });
  const motto = { text: nationalHeading.motto, style: "bold", size: 15 } as const;
  return stackBlocks([
    ...line(nationalHeading.name, 14),
    ...line(motto.text, motto.size),
    layoutUnderline([motto], 1, box),
    ...line(authority, 15, 12),
  ]);
}

/**
 * Lays out the award, awardee and citation. All text shrinks together until it fits the height, and a long name also
 * shrinks until it fits in three lines.
 */
function layoutBody(text: Text, holder: CertificateHolder, box: HorizontalSpan, height: number): LayoutBlock {
  for (const scale of scales) {
    const body = stackBlocks(layoutBodyAtScale(text, holder, box, scale));
    if (body.height <= height) return body;
  }
  return stackBlocks(layoutBodyAtScale(text, holder, box, scales.at(-1) ?? 1));
}

const scales = [1, 0.94, 0.88, 0.82, 0.76, 0.7, 0.64, 0.58, 0.52, 0.46] as const;
const maxNameLines = 3;

function layoutBodyAtScale(
  text: Text,
  { name, about, merit = text.merit }: CertificateHolder,
  box: HorizontalSpan,
  scale: number,
): LayoutBlock[] {
  const fitText = (run: TextRun, gap: number, maxLines = 2): LayoutBlock[] => {
    const layoutAtSize = (size: number) =>
      layoutText([{ ...run, size }], box, { align: "centre", gap: gap * scale, leading: 1.16 });
    let size = run.size * scale;
    while (layoutAtSize(size).length > maxLines && size > run.size * 0.45) size *= 0.94;
    return layoutAtSize(size);
  };
  return [
    ...fitText({ text: text.act, style: "regular", size: 18 }, 0),
    ...withColour(fitText({ text: text.award, style: "bold", size: 46 }, 2, 1), certificateColours.red),
    ...(text.inscription === undefined
      ? []
      : withColour(fitText({ text: text.inscription, style: "bold", size: 20 }, 0), certificateColours.red)),
    ...fitText({ text: name, style: "bold", size: 30 }, 12, maxNameLines),
    ...(about === undefined ? [] : fitText({ text: about, style: "regular", size: 16 }, 4, 3)),
    ...fitText({ text: merit, style: "italic", size: 18 }, 10, 3),
  ];
}

/** Draws the blocks in a colour, given as three PDF RGB operands from 0 to 1. */
const withColour = (blocks: readonly LayoutBlock[], colour: string): LayoutBlock[] =>
  blocks.map((block) => ({
    ...block,
    draw: (pen, top) => {
      pen.withColour(colour, () => {
        block.draw(pen, top);
      });
    },
  }));
