import { signingCapacities } from "#schemas/catalogue/documents/signing-capacities.ts";
import type { Appendix, Article, DecisionDocument, PrintedAwardee } from "#schemas/documents/document.ts";
import { type BodyStyle, tighterStyles, usualStyle } from "./decision-styles.ts";
import {
  formatDocumentDate,
  withEndPunctuation,
  layoutLetterhead,
  formatDocumentNumber,
  formatNumberLine,
  layoutTitle,
  layoutRecipients,
  layoutSignatureColumn,
} from "./decree-parts.ts";
import { fullWidth, mm } from "./drawing/measures.ts";
import { type PdfBuilder, createPdfBuilder, type SealImages } from "./file/pdf-builder.ts";
import type { StructureTag } from "./file/tag.ts";
import { drawPages, paginate } from "./layout/draw-pages.ts";
import { sideBySide, keepWithNext, type LayoutBlock, spacer } from "./layout/layout-block.ts";
import { layoutTable } from "./layout/table.ts";
import { layoutParagraph, layoutUnderline, type TextBlockOptions, layoutText } from "./layout/text-block.ts";
import type { TextRun } from "./layout/typeset.ts";
import { layoutSealArea } from "./seal-area.ts";
import { layoutVerificationBlock } from "./verification-block.ts";

/**
 * Renders a decision as an unsigned PDF. The output is deterministic for the same data and images.
 */
export const drawDecision = async (content: DecisionDocument, images: SealImages = {}): Promise<Uint8Array> => {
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
};

const formatTitle = ({ number, code, mode }: DecisionDocument) =>
  number === null
    ? `${mode === "external" ? "" : "Dự thảo "}Quyết định …/${code}`
    : `Quyết định ${formatNumberLine(number, code).replace("Số: ", "số ")}`;

const left = { x: fullWidth.x, width: 74 * mm };
const right = { x: fullWidth.x + 80 * mm, width: fullWidth.width - 80 * mm };

type Closing = Pick<DecisionDocument, "recipients" | "signature" | "mode" | "issuer" | "verifyUrl">;

/**
 * Lays out recipients and the QR code on the left, and the signature and seal on the right.
 * Overflow from the left continues below.
 */
const layoutClosing = (content: Closing, document: PdfBuilder, { size, gap = 14 }: BodyStyle): LayoutBlock[] => {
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
};

const countFitting = (blocks: readonly LayoutBlock[], availableHeight: number): number => {
  let used = 0;
  const overflowIndex = blocks.findIndex(({ gap = 0, height }) => (used += gap + height) > availableHeight);
  return overflowIndex === -1 ? blocks.length : overflowIndex;
};

type Body = Pick<DecisionDocument, "subject" | "authority" | "bases" | "articles">;

/** Lays out the decision from its title to the end of its last article. */
const layoutBody = (content: Body, { size, paragraph, gap }: BodyStyle): LayoutBlock[] => {
  const centred = (text: string, tag: StructureTag) =>
    keepWithNext(
      layoutText([{ text, style: "bold", size }], fullWidth, {
        align: "centre",
        gap: gap ?? 12,
        tag,
      }),
    );

  const articles = content.articles.flatMap((article, index) =>
    buildArticleRuns(article, index + 1, index === content.articles.length - 1, size).map((runs) =>
      layoutParagraph(runs, paragraph),
    ),
  );
  const before = articles.slice(0, -1).flat();
  const lastArticle = articles.at(-1) ?? [];

  return [
    ...layoutTitle("QUYẾT ĐỊNH", content.subject, size, gap),
    ...centred(content.authority, { role: "P" }),
    ...content.bases.flatMap((basis, index) => {
      const mark = index === content.bases.length - 1 ? "." : ";";
      return layoutParagraph([{ text: withEndPunctuation(basis, mark), style: "italic", size }], paragraph);
    }),
    ...centred("QUYẾT ĐỊNH:", { role: "H2" }),
    ...before,
    // The signature must not be on a page without any body text.
    ...lastArticle.slice(0, -2),
    ...keepWithNext(lastArticle.slice(-2)),
  ];
};

/**
 * Builds the text runs for each paragraph of one article (`Điều`), including its list of awardees.
 */
const buildArticleRuns = (article: Article, order: number, isLast: boolean, size: number): TextRun[][] => {
  const listed = article.awardees ?? [];
  const texts = [
    ...article.paragraphs,
    ...listed.map((awardee, index) =>
      withEndPunctuation(`${index + 1}. ${formatAwardee(awardee)}`, index === listed.length - 1 ? "." : ";"),
    ),
  ];
  return texts.map((text, index) => {
    const ended = isLast && index === texts.length - 1 ? withEndPunctuation(text, "./.") : text;
    const body: TextRun = { text: index === 0 ? ` ${ended}` : ended, style: "regular", size };
    return index === 0 ? [{ text: `Điều ${order}.`, style: "bold", size }, body] : [body];
  });
};

const formatAwardee = ({ name, kind, place, merit, note }: PrintedAwardee) => {
  const awardee = [name, kind, place, note].filter((part) => part !== undefined).join(", ");
  return merit === undefined ? awardee : `${awardee}. Thành tích: ${merit}`;
};

const fields = ["name", "kind", "place", "merit", "note"] as const satisfies readonly (keyof PrintedAwardee)[];

const defaultColumnTitles = {
  name: "Họ và tên / Tên tập thể",
  kind: "Chức vụ",
  place: "Đơn vị, địa phương",
  merit: "Thành tích",
  note: "Ghi chú",
} as const;

const columnShares = { name: 6, kind: 4, place: 6.5, merit: 8, note: 3.5 } as const;

/**
 * Builds the columns and rows of the awardee table in a decision's appendix. Rows are numbered from
 * 01.
 */
export const buildAppendixTable = ({ columns, rows }: Pick<Appendix, "columns" | "rows">) => {
  const shown = fields.filter((field) => field === "name" || rows.some((row) => row[field] !== undefined));
  return {
    columns: [
      { title: "TT", share: shown.includes("merit") ? 1.8 : 1.2, align: "centre" } as const,
      ...shown.map((field) => ({
        title: columns?.[field] ?? defaultColumnTitles[field],
        share: columnShares[field],
      })),
    ],
    rows: rows.map((row, index) => [String(index + 1).padStart(2, "0"), ...shown.map((field) => row[field] ?? "")]),
  };
};

type Head = Pick<DecisionDocument, "number" | "code" | "date">;

/** Formats the line that names the decision to which an appendix belongs. */
export const formatAppendixReference = (
  { number, code, date }: Head,
  { decidedBy }: Pick<Appendix, "decidedBy">,
): string =>
  `Kèm theo Quyết định số ${formatDocumentNumber(number)}/${code} ${formatDocumentDate(date)} của ${decidedBy}`;

/** Lays out the appendix: its heading, the reference to the decision, and the awardee table. */
const layoutAppendix = (content: Head, appendix: Appendix): LayoutBlock[] => {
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
};
