import type { FileRefusalReason } from "#schemas/files/inspection.ts";

/** Thrown by a file parser to reject the file. The parser's entry point catches it and reports the reason. */
export class InvalidFile extends Error {
  override readonly name = "InvalidFile";
  readonly reason: FileRefusalReason;
  readonly details: readonly string[];

  constructor(reason: FileRefusalReason, ...details: readonly string[]) {
    super(reason);
    this.reason = reason;
    this.details = details;
  }
}

const endOfZip = Buffer.from("PK\x05\x06", "latin1");
const centralHeader = Buffer.from("PK\x01\x02", "latin1");
const maxZipTailBytes = 22 + 0xff_ff;

/** Rejects a polyglot file that is also a valid ZIP archive. ZIP readers look for a central directory near the end. */
export function assertNoHiddenZip(bytes: Buffer) {
  const tail = bytes.subarray(Math.max(0, bytes.length - maxZipTailBytes));
  for (let offset = tail.lastIndexOf(endOfZip); offset >= 0; offset = findPreviousEndRecord(tail, offset)) {
    if (offset + 22 > tail.length) continue;
    const end = bytes.length - tail.length + offset;
    const directory = end - tail.readUInt32LE(offset + 12);
    const hasDirectory = directory >= 0 && bytes.subarray(directory, directory + 4).equals(centralHeader);
    if (hasDirectory) throw new InvalidFile("polyglot", "zip");
  }
}

/** Each pattern is long enough not to occur by chance in 20 MB of video. */
const embeddedDocumentPattern = /%PDF-[12]\.|<\?php\s|<script[\s>]|<html[\s>]|<svg\s+\w{5}/i;

/**
 * Checks the bytes after the end of an image or PDF. Phones append video and depth maps, and scanners add padding, so
 * only HTML, a script or a second document is rejected.
 */
export function assertSafeTrailingData(tail: Buffer): void {
  if (embeddedDocumentPattern.test(tail.toString("latin1"))) throw new InvalidFile("polyglot", "trailing-data");
}

const findPreviousEndRecord = (tail: Buffer, offset: number) =>
  offset > 0 ? tail.lastIndexOf(endOfZip, offset - 1) : -1;

/**
 * Rejects an image or Word file that would also open as a PDF. PDF viewers look for the header in the first kilobyte.
 */
export function assertNoHiddenPdf(bytes: Buffer) {
  if (bytes.subarray(0, 1024 + 5).includes("%PDF-")) throw new InvalidFile("polyglot", "pdf");
}
