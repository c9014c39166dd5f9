import { create } from "qrcode";
import type { ScannedCode } from "../../../schemas/papers/paper.ts";

/** The QR code of an address. Dark squares are joined along each row. */
export const codeOf = (address: string): ScannedCode => {
  const { modules } = create(address, { errorCorrectionLevel: "M" });
  const bars = Array.from({ length: modules.size }, (_, row) => row).flatMap((row) => {
    const found: { column: number; row: number; length: number }[] = [];
    for (let column = 0; column < modules.size; column++) {
      if (modules.get(row, column) === 0) continue;
      const from = column;
      while (column + 1 < modules.size && modules.get(row, column + 1) !== 0) column++;
      found.push({ column: from, row, length: column - from + 1 });
    }
    return found;
  });
  return { size: modules.size, bars };
};
