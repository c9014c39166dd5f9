import { gzipSync } from "fflate";

/** Does not use Node's zlib, whose output differs from one build of Node to another. */
export function measureGzipBytes(content: string | Uint8Array): number {
  return gzipSync(Buffer.from(content)).length;
}
