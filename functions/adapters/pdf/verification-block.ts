import type { DecisionDocument } from "#schemas/documents/document.ts";
import { mm, type HorizontalSpan } from "./drawing/measures.ts";
import { formatPdfNumber, type Pen } from "./drawing/pen.ts";
import { buildQrCode } from "./drawing/qr-code.ts";
import type { StructureTag } from "./file/tag.ts";
import { stackBlocks, type LayoutBlock } from "./layout/layout-block.ts";
import { layoutText } from "./layout/text-block.ts";

const qrCodeSize = 21 * mm;

type VerificationData = Pick<DecisionDocument, "verifyUrl">;

/**
 * Lays out the QR code and URL with which a reader verifies the document. Empty if there is no URL. Nghị định
 * 30/2020/NĐ-CP has no place for hashes, so only the page behind the URL shows them.
 */
export function layoutVerificationBlock({ verifyUrl }: VerificationData, column: HorizontalSpan): LayoutBlock[] {
  if (verifyUrl === undefined) return [];
  const box = { x: column.x + qrCodeSize + 6, width: column.width - qrCodeSize - 6 };
  const text = `Kiểm tra văn bản: ${verifyUrl}`;
  const lines = layoutText([{ text, style: "regular", size: 7 }], box, { gap: 2 });
  const caption = stackBlocks(lines);

  return [
    {
      height: Math.max(qrCodeSize, caption.height),
      gap: 10,
      draw: (pen, top) => {
        const [x, y] = [column.x, pen.toPdfY(top)];
        const figure: StructureTag = {
          role: "Figure",
          alt: `Mã QR dẫn đến ${verifyUrl}`,
          box: [x, y - qrCodeSize, x + qrCodeSize, y],
        };
        pen.withTag(figure, () => {
          pen.drawShared(`code ${verifyUrl}`, top, (sharedPen) => {
            drawQrCode(sharedPen, verifyUrl, x, 0);
          });
        });
        caption.draw(pen, top);
      },
    },
  ];
}

/** Draws the QR code with its top left corner at the given point, in PDF coordinates. */
function drawQrCode(pen: Pen, url: string, x: number, y: number) {
  const code = buildQrCode(url);
  const bars = code.bars.map(({ column, row, length }) => `${column} ${row} ${length} 1 re`);
  // Use unit squares with rows running downwards, so that rounding leaves no gaps between neighbours.
  const square = formatPdfNumber(qrCodeSize / code.size, 4);
  pen.raw(`${square} 0 0 -${square} ${formatPdfNumber(x)} ${formatPdfNumber(y)} cm 0 g ${bars.join(" ")} f`);
}
