import type { RefusalReason } from "../../../schemas/inspection.ts";

/** Leaves a parser from any depth; `inspectFile` alone catches it and answers with its reason. */
export class Refusal extends Error {
  override readonly name = "Refusal";
  readonly reason: RefusalReason;
  readonly details: readonly string[];

  constructor(reason: RefusalReason, ...details: readonly string[]) {
    super(reason);
    this.reason = reason;
    this.details = details;
  }
}

const endOfZip = Buffer.from("PK\x05\x06", "latin1");
const centralHeader = Buffer.from("PK\x01\x02", "latin1");
const longestZipTail = 22 + 0xff_ff;

/** Refuses a file that a ZIP reader would open too: readers look for a directory near the end. */
export const refuseHiddenZip = (bytes: Buffer) => {
  const tail = bytes.subarray(Math.max(0, bytes.length - longestZipTail));
  for (let at = tail.lastIndexOf(endOfZip); at >= 0; at = lastBefore(tail, at)) {
    if (at + 22 > tail.length) continue;
    const end = bytes.length - tail.length + at;
    const directory = end - tail.readUInt32LE(at + 12);
    const claims = directory >= 0 && bytes.subarray(directory, directory + 4).equals(centralHeader);
    if (claims) throw new Refusal("polyglot", "zip");
  }
};

/** Each pattern is long enough not to occur by chance in 20 MB of video. */
const foreignDocument = /%PDF-[12]\.|<\?php\s|<script[\s>]|<html[\s>]|<svg\s+\w{5}/i;

/**
 * Checks the bytes after the end of a picture or PDF. Phones append video and depth maps, and
 * scanners padding; viewers ignore them. Only a web page, script or second document is refused.
 */
export const refuseForeignTail = (tail: Buffer): void => {
  if (foreignDocument.test(tail.toString("latin1"))) throw new Refusal("polyglot", "trailing-data");
};

const lastBefore = (tail: Buffer, at: number) => (at > 0 ? tail.lastIndexOf(endOfZip, at - 1) : -1);

/** Refuses a picture or Word file that a PDF reader would open too: it looks in the first kilobyte. */
export const refuseHiddenPdf = (bytes: Buffer) => {
  if (bytes.subarray(0, 1024 + 5).includes("%PDF-")) throw new Refusal("polyglot", "pdf");
};
