import type { InspectionBudget } from "./inspection-budget.ts";
import { InvalidFile, assertNoHiddenPdf, assertNoHiddenZip } from "./invalid-file.ts";

/** Validates the top-level boxes of an HEIC photo (ISO/IEC 23008-12) and rejects a truncated file. */
// oxlint-disable-next-line typescript/require-await -- one shape for all inspectors
export async function inspectHeic(bytes: Buffer, budget: InspectionBudget): Promise<null> {
  assertNoHiddenPdf(bytes);
  assertNoHiddenZip(bytes);
  const missing = new Set(["meta", "mdat"]);
  for (let offset = 0; missing.size > 0;) {
    budget.spend();
    const size = readBoxSize(bytes, offset);
    if (size < 8 || offset + size > bytes.length) throw new InvalidFile("damaged", "heic");
    missing.delete(bytes.toString("latin1", offset + 4, offset + 8));
    offset += size;
  }
  return null;
}

/** Size 0 means "to the end of the file", and 1 that a 64-bit size follows the type. */
function readBoxSize(bytes: Buffer, offset: number): number {
  if (offset + 16 > bytes.length) return 0;
  const size = bytes.readUInt32BE(offset);
  if (size === 0) return bytes.length - offset;
  return size === 1 ? Number(bytes.readBigUInt64BE(offset + 8)) : size;
}
