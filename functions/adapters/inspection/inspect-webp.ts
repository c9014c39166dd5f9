import type { InspectionBudget } from "./inspection-budget.ts";
import { InvalidFile, assertNoHiddenPdf, assertNoHiddenZip, assertSafeTrailingData } from "./invalid-file.ts";

/** Validates the chunks of a WebP picture (RFC 9649) and rejects a truncated or oversized one. */
// oxlint-disable-next-line typescript/require-await -- one shape for all inspectors
export async function inspectWebp(bytes: Buffer, budget: InspectionBudget): Promise<null> {
  assertNoHiddenPdf(bytes);
  assertNoHiddenZip(bytes);
  const end = 8 + bytes.readUInt32LE(4);
  if (end > bytes.length) throw new InvalidFile("damaged", "webp");
  let hasPicture = false;
  for (let offset = 12; offset + 8 <= end;) {
    budget.spend();
    const type = bytes.toString("latin1", offset, offset + 4);
    const size = bytes.readUInt32LE(offset + 4);
    if (offset + 8 + size > end) throw new InvalidFile("damaged", "webp");
    const data = bytes.subarray(offset + 8, offset + 8 + size);
    if (countPixels(type, data) > budget.limits.pixels) throw new InvalidFile("too-many-pixels");
    hasPicture ||= ["VP8 ", "VP8L", "ANMF"].includes(type);
    offset += 8 + size + (size % 2);
  }
  if (!hasPicture) throw new InvalidFile("damaged", "webp");
  assertSafeTrailingData(bytes.subarray(end));
  return null;
}

const fourteenBits = 0x3f_ff;

/** Reads the size from an extended, lossy or lossless header. Zero for any other chunk. */
function countPixels(type: string, data: Buffer): number {
  if (type === "VP8X" && data.length >= 10) return (data.readUIntLE(4, 3) + 1) * (data.readUIntLE(7, 3) + 1);
  if (type === "VP8 " && data.length >= 10)
    return (data.readUInt16LE(6) & fourteenBits) * (data.readUInt16LE(8) & fourteenBits);
  if (type !== "VP8L" || data.length < 5) return 0;
  const sides = data.readUInt32LE(1);
  return ((sides & fourteenBits) + 1) * (((sides >>> 14) & fourteenBits) + 1);
}
