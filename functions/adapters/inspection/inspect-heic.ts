import type { Effort } from "./effort.ts";
import { Refusal, refuseHiddenPdf, refuseHiddenZip } from "./refusal.ts";

/** Walks the top-level boxes of an HEIC photo (ISO/IEC 23008-12), so that a truncated one is refused. */
// oxlint-disable-next-line typescript/require-await -- one shape for all inspectors
export const inspectHeic = async (bytes: Buffer, effort: Effort): Promise<null> => {
  refuseHiddenPdf(bytes);
  refuseHiddenZip(bytes);
  const missing = new Set(["meta", "mdat"]);
  for (let at = 0; missing.size > 0;) {
    effort.spend();
    const size = boxSize(bytes, at);
    if (size < 8 || at + size > bytes.length) throw new Refusal("damaged", "heic");
    missing.delete(bytes.toString("latin1", at + 4, at + 8));
    at += size;
  }
  return null;
};

/** Size 0 means "to the end of the file", and 1 that a 64-bit size follows the type. */
const boxSize = (bytes: Buffer, at: number): number => {
  if (at + 16 > bytes.length) return 0;
  const size = bytes.readUInt32BE(at);
  if (size === 0) return bytes.length - at;
  return size === 1 ? Number(bytes.readBigUInt64BE(at + 8)) : size;
};
