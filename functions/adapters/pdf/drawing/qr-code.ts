// The encoder alone: the main module also loads the image renderers, 39 KB more.

import { create } from "qrcode/lib/core/qrcode.js";
import type { QrCodeShape } from "#schemas/documents/document.ts";

/** Encodes a URL as a QR code. Adjacent dark modules in a row are merged into bars. */
export function buildQrCode(url: string): QrCodeShape {
  const { modules } = create(url, { errorCorrectionLevel: "M" });
  const bars = Array.from({ length: modules.size }, (_, row) => row).flatMap((row) => {
    const rowBars: { column: number; row: number; length: number }[] = [];
    for (let column = 0; column < modules.size; column++) {
      if (modules.get(row, column) === 0) continue;
      const from = column;
      while (column + 1 < modules.size && modules.get(row, column + 1) !== 0) column++;
      rowBars.push({ column: from, row, length: column - from + 1 });
    }
    return rowBars;
  });
  return { size: modules.size, bars };
}
