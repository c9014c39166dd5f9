import { signingCapacities } from "#schemas/catalogue/documents/signing-capacities.ts";
import type { Appendix, DecisionDocument } from "#schemas/documents/document.ts";
import {
  buildAppendixTable,
  formatAppendixReference,
  formatArticles,
  formatNumberLine,
  punctuateList,
} from "#schemas/rules/paper-wording.rules.ts";
import { isProvincialDecisionCode } from "#schemas/submissions/issuer-code.rules.ts";
import { type BodyStyle, tighterStyles, usualStyle } from "./decision-styles.ts";
import { layoutLetterhead, layoutTitle, layoutRecipients, layoutSignatureColumn } from "./decree-parts.ts";
import { fullWidth, mm } from "./drawing/measures.ts";
import { type PdfBuilder, createPdfBuilder, type SealImages } from "./file/pdf-builder.ts";
import type { StructureTag } from "./file/tag.ts";
import { drawPages, paginate } from "./layout/draw-pages.ts";
import { sideBySide, keepWithNext, type LayoutBlock, spacer } from "./layout/layout-block.ts";
import { layoutTable } from "./layout/table.ts";
import { layoutParagraph, layoutUnderline, type TextBlockOptions, layoutText } from "./layout/text-block.ts";
import { layoutSealArea } from "./seal-area.ts";
import { layoutVerificationBlock } from "./verification-block.ts";

/** Renders a decision as an unsigned PDF. The output is deterministic for the same data and images. */
export async function drawDecision(content: DecisionDocument, images: SealImages = {}): Promise<Uint8Array> {
  const { signature: _signature, ...sealOnly } = images;
  const document = await createPdfBuilder(
    {
      title: formatTitle(content),
      subject: content.subject,
      author: content.issuer.join(" "),
      keywords: ["quyết định", "thi đua", "khen thưởng"],
      date: content.date,
      data: content,
    },
    // The image is the chairman's handwriting, so nobody else's decision may even embed it.
    content.signature.title === signingCapacities.own.title ? images : sealOnly,
  );
  const layOut = (style: BodyStyle) =>
    paginate([...layoutLetterhead(content), ...layoutBody(content, style), ...layoutClosing(content, document, style)]);
  const usual = layOut(usualStyle);
  const onePage = usual.length === 2 ? tighterStyles.map(layOut).find((pages) => pages.length === 1) : undefined;
  drawPages(document, content.mode, onePage ?? usual);
  if (content.appendix) {
    drawPages(document, content.mode, paginate(layoutAppendix(content, content.appendix)));
  }
  return document.finish();
}

function formatTitle({ number, code, mode }: DecisionDocument): string {
  if (number !== null) return `Quyết định ${formatNumberLine(number, code).replace("Số: ", "số ")}`;

  const isNumberedAfterSigning = mode === "external" || isProvincialDecisionCode(code);
  return `${isNumberedAfterSigning ? "" : "Dự thảo "}Quyết định …/${code}`;
}

const left = { x: fullWidth.x, width: 74 * mm };
const right = { x: fullWidth.x + 80 * mm, width: fullWidth.width - 80 * mm };

type Closing = Pick<DecisionDocument, "recipients" | "signature" | "mode" | "issuer" | "verifyUrl">;

/**
 * Lays out recipients and the QR code on the left, and the signature and seal on the right. Overflow from the left
 * continues below.
 */
function layoutClosing(content: Closing, document: PdfBuilder, { size, gap = 14 }: BodyStyle): LayoutBlock[] {
  const signatureSpace = layoutSealArea(content, document, right);
  const signatureBlocks = layoutSignatureColumn(content.signature, {
    box: right,
    size,
    signatureSpace,
  });
  const height = signatureBlocks.reduce((total, block) => total + block.height, 0);

  const items = [...layoutRecipients(content.recipients, left), ...layoutVerificationBlock(content, left)];
  const fitting = countFitting(items, height);
  return [
    { ...sideBySide(signatureBlocks, items.slice(0, fitting)), gap, keep: true },
    ...keepWithNext(items.slice(fitting)),
  ];
}

function countFitting(blocks: readonly LayoutBlock[], availableHeight: number): number {
  let used = 0;
  const overflowIndex = blocks.findIndex(({ gap = 0, height }) => (used += gap + height) > availableHeight);
  return overflowIndex === -1 ? blocks.length : overflowIndex;
}

type Body = Pick<DecisionDocument, "subject" | "authority" | "bases" | "articles">;

/** Lays out the decision from its title to the end of its last article. */
function layoutBody(content: Body, { size, paragraph, gap }: BodyStyle): LayoutBlock[] {
  const centred = (text: string, tag: StructureTag) =>
    keepWithNext(
      layoutText([{ text, style: "bold", size }], fullWidth, {
        align: "centre",
        gap: gap ?? 12,
        tag,
      }),
    );

  const articles = formatArticles(content.articles).map(({ lead, text }) =>
    layoutParagraph(
      [...(lead === undefined ? [] : [{ text: lead, style: "bold", size } as const]), { text, style: "regular", size }],
      paragraph,
    ),
  );
  const before = articles.slice(0, -1).flat();
  const lastArticle = articles.at(-1) ?? [];

  return [
    ...layoutTitle("QUYẾT ĐỊNH", content.subject, size, gap),
    ...centred(content.authority, { role: "P" }),
    ...punctuateList(content.bases).flatMap((text) => layoutParagraph([{ text, style: "italic", size }], paragraph)),
    ...centred("QUYẾT ĐỊNH:", { role: "H2" }),
    ...before,
    // The signature must not be on a page without any body text.
    ...lastArticle.slice(0, -2),
    ...keepWithNext(lastArticle.slice(-2)),
  ];
}

/** Lays out the appendix: its heading, the reference to the decision, and the awardee table. */
function layoutAppendix(content: DecisionDocument, appendix: Appendix): LayoutBlock[] {
  const heading: StructureTag = { role: "H1" };
  const centred = (text: string, style: "bold" | "italic", options: TextBlockOptions) =>
    layoutText([{ text, style, size: 14 }], fullWidth, { align: "centre", ...options });
  const reference = `(${formatAppendixReference(content, appendix)})`;
  const { columns, rows } = buildAppendixTable(appendix);

  return [
    ...keepWithNext([
      ...centred("Phụ lục", "bold", { tag: heading, tagContinues: true }),
      ...centred(appendix.title.toLocaleUpperCase("vi"), "bold", { tag: heading }),
      ...centred(reference, "italic", { gap: 2 }),
      layoutUnderline([{ text: reference, style: "italic", size: 14 }], 0.4, fullWidth),
      spacer(8),
    ]),
    ...layoutTable(columns, rows, fullWidth, 13),
  ];
}
