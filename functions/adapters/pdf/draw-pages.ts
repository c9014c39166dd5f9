import type { PaperMode } from "../../../schemas/papers/paper.ts";
import { fullWidth, mm, sizes, textArea } from "./measures.ts";
import type { PaperDocument } from "./paper-document.ts";
import type { Pen } from "./pen.ts";
import { type Piece, stack } from "./piece.ts";
import { pagination, type Artifact, type Tag } from "./tag.ts";
import { textBlock } from "./text-block.ts";
import { typeFace } from "./type-face.ts";

/** Draws pages numbered from 1, the first without showing its number, with what the mode asks for on each. */
export const drawPages = (
  document: PaperDocument,
  mode: PaperMode,
  pages: readonly (readonly Placed[])[],
): void => {
  pages.forEach((placed, index) => {
    const pen = document.addPage();
    if (mode === "draft") drawWatermark(pen);
    // First, so that whoever hears the paper hears this before anything else.
    if (mode === "mock" && index === 0) drawNotice(pen, noticeTop(pen), { role: "P" });
    if (mode === "mock" && index > 0) {
      pen.as(pagination, () => {
        pen.repeated("notice", noticeTop(pen), (once) => {
          drawNotice(once, 0, pagination);
        });
      });
    }
    if (index > 0) drawPageNumber(pen, index + 1);
    for (const { piece, top } of placed) piece.draw(pen, top);
  });
};

const centred = (pen: Pen, text: string, size: number, top: number, tag: Artifact | Tag) => {
  const lines = textBlock([{ text, style: "regular", size }], fullWidth, { align: "centre", tag });
  stack(lines).draw(pen, top);
};

const drawPageNumber = (pen: Pen, page: number) => {
  centred(pen, String(page), sizes.pageNumber, textArea.top - 9 * mm, pagination);
};

const noticeTop = (pen: Pen) => pen.sheet.height - 12 * mm;

const drawNotice = (pen: Pen, top: number, tag: Artifact | Tag) => {
  const notice =
    "BẢN MẪU: con dấu, chữ ký và chứng thư số trên văn bản này là mẫu, không có giá trị pháp lý.";
  centred(pen, notice, 9, top, tag);
};

/** Writes DỰ THẢO lightly across the page; drawn first, so that the text stands over it. */
const drawWatermark = (pen: Pen): void => {
  const [text, size, angle] = ["DỰ THẢO", 118, Math.PI / 3.6] as const;
  const { sheet } = pen;
  const half = typeFace("bold").width(text, size) / 2;
  const lower = size * 0.33;
  const shown = pen.turned(text, "bold", size, {
    x: sheet.width / 2 - half * Math.cos(angle) + lower * Math.sin(angle),
    y: sheet.height / 2 - half * Math.sin(angle) - lower * Math.cos(angle),
    angle,
  });
  pen.raw(`0.91 g ${shown}`);
};

/** A piece and where its top stands on its page. */
type Placed = { readonly piece: Piece; readonly top: number };

/** Deals pieces out to pages, in order, keeping together what asks for it. */
export const flow = (pieces: readonly Piece[]): Placed[][] => {
  const pages: Placed[][] = [];
  let page: Placed[] = [];
  let at: number = textArea.top;

  const place = (piece: Piece, gap: number) => {
    page.push({ piece, top: at + gap });
    at += gap + piece.height;
  };

  for (const group of together(pieces)) {
    const [first] = group;
    if (!first) continue;
    if (page.length > 0 && at + heightOf(group) > textArea.bottom) {
      pages.push(page);
      page = [];
      at = textArea.top;
      if (first.head) place(first.head, 0);
    }
    for (const piece of group) {
      // A group taller than a page is divided after all: nothing runs off the paper.
      if (page.length > 0 && at + (piece.gap ?? 0) + piece.height > textArea.bottom) {
        pages.push(page);
        page = [];
        at = textArea.top;
        if (piece.head) place(piece.head, 0);
      }
      place(piece, page.length === 0 ? 0 : (piece.gap ?? 0));
    }
  }
  return page.length > 0 ? [...pages, page] : pages;
};

const together = (pieces: readonly Piece[]): Piece[][] => {
  const groups: Piece[][] = [];
  let open = false;
  for (const piece of pieces) {
    if (open) groups.at(-1)?.push(piece);
    else groups.push([piece]);
    open = piece.keep ?? false;
  }
  return groups;
};

const heightOf = (group: readonly Piece[]) =>
  group.reduce((total, { gap = 0, height }) => total + gap + height, 0);
