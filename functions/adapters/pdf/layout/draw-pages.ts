import type { DocumentMode } from "#schemas/documents/document.ts";
import { fullWidth, mm, fontSizes, textArea } from "../drawing/measures.ts";
import type { Pen } from "../drawing/pen.ts";
import { loadTypeface } from "../drawing/type-face.ts";
import type { PdfBuilder } from "../file/pdf-builder.ts";
import { paginationArtifact, type ArtifactTag, type StructureTag } from "../file/tag.ts";
import { type LayoutBlock, stackBlocks } from "./layout-block.ts";
import { layoutText } from "./text-block.ts";

/** The mode of a paper that is signed and sealed by hand, and so is never a sample. */
export const signedByHand = { mode: "configured" } as const;

/**
 * Draws paginated blocks, adding the draft watermark or sample notice for the mode. Page numbers appear from page 2.
 */
export function drawPages(document: PdfBuilder, mode: DocumentMode, pages: readonly (readonly PlacedBlock[])[]): void {
  pages.forEach((placed, index) => {
    const pen = document.addPage();
    if (mode === "draft") drawWatermark(pen);
    // Drawn first, so that a screen reader announces it before anything else.
    if (mode === "mock" && index === 0) drawNotice(pen, noticeTop(pen), { role: "P" });
    if (mode === "mock" && index > 0) {
      pen.withTag(paginationArtifact, () => {
        pen.drawShared("notice", noticeTop(pen), (sharedPen) => {
          drawNotice(sharedPen, 0, paginationArtifact);
        });
      });
    }
    if (index > 0) drawPageNumber(pen, index + 1);
    for (const { block, top } of placed) block.draw(pen, top);
  });
}

function drawCentredText(pen: Pen, text: string, size: number, top: number, tag: ArtifactTag | StructureTag) {
  const lines = layoutText([{ text, style: "regular", size }], fullWidth, { align: "centre", tag });
  stackBlocks(lines).draw(pen, top);
}

function drawPageNumber(pen: Pen, page: number) {
  drawCentredText(pen, String(page), fontSizes.pageNumber, textArea.top - 9 * mm, paginationArtifact);
}

const noticeTop = (pen: Pen) => pen.pageSize.height - 12 * mm;

function drawNotice(pen: Pen, top: number, tag: ArtifactTag | StructureTag) {
  const notice = "BẢN MẪU: con dấu, chữ ký và chứng thư số trên văn bản này là mẫu, không có giá trị pháp lý.";
  drawCentredText(pen, notice, 9, top, tag);
}

/** Draws a light DỰ THẢO (draft) watermark across the page. Call it first, so that the text is drawn over it. */
function drawWatermark(pen: Pen): void {
  const [text, size, angle] = ["DỰ THẢO", 118, Math.PI / 3.6] as const;
  const { pageSize } = pen;
  const half = loadTypeface("bold").width(text, size) / 2;
  const lower = size * 0.33;
  const operators = pen.rotatedText(text, "bold", size, {
    x: pageSize.width / 2 - half * Math.cos(angle) + lower * Math.sin(angle),
    y: pageSize.height / 2 - half * Math.sin(angle) - lower * Math.cos(angle),
    angle,
  });
  pen.raw(`0.91 g ${operators}`);
}

type PlacedBlock = { readonly block: LayoutBlock; readonly top: number };

/** Distributes blocks over pages in order, honouring their keep-with-next flags. */
export function paginate(blocks: readonly LayoutBlock[]): PlacedBlock[][] {
  const pages: PlacedBlock[][] = [];
  let page: PlacedBlock[] = [];
  let y: number = textArea.top;

  const place = (block: LayoutBlock, gap: number) => {
    page.push({ block, top: y + gap });
    y += gap + block.height;
  };

  for (const group of groupKeptBlocks(blocks)) {
    const [first] = group;
    if (!first) continue;
    if (page.length > 0 && y + totalHeight(group) > textArea.bottom) {
      pages.push(page);
      page = [];
      y = textArea.top;
      if (first.head) place(first.head, 0);
    }
    for (const block of group) {
      // A group taller than a page is split anyway, so that nothing overflows.
      if (page.length > 0 && y + (block.gap ?? 0) + block.height > textArea.bottom) {
        pages.push(page);
        page = [];
        y = textArea.top;
        if (block.head) place(block.head, 0);
      }
      place(block, page.length === 0 ? 0 : (block.gap ?? 0));
    }
  }
  return page.length > 0 ? [...pages, page] : pages;
}

function groupKeptBlocks(blocks: readonly LayoutBlock[]): LayoutBlock[][] {
  const groups: LayoutBlock[][] = [];
  let continuesGroup = false;
  for (const block of blocks) {
    if (continuesGroup) groups.at(-1)?.push(block);
    else groups.push([block]);
    continuesGroup = block.keep ?? false;
  }
  return groups;
}

const totalHeight = (group: readonly LayoutBlock[]) =>
  group.reduce((total, { gap = 0, height }) => total + gap + height, 0);
