import { crc32 } from "node:zlib";
import type { InspectionBudget } from "./inspection-budget.ts";
import { InvalidFile } from "./invalid-file.ts";

/** A ZIP entry with its still-compressed data, whose position in the archive has been validated. */
export type ZipEntry = {
  readonly name: string;
  readonly compressed: Buffer;
  readonly stored: boolean;
  readonly size: number;
  readonly checksum: number;
};

const maxEntries = 3000;
const zipError = () => new InvalidFile("damaged", "zip");

/** Web servers and mail programs leave zeros or line ends after a download. */
const isPadding = (byte: number): boolean => byte <= 0x20;

/**
 * Reads and validates a ZIP's central directory. The archive must span the whole file, its entries must be contiguous
 * without overlap, and no name may allow path traversal.
 */
export function readZipEntries(bytes: Buffer, budget: InspectionBudget): readonly ZipEntry[] {
  const end = bytes.lastIndexOf("PK\x05\x06", bytes.length - 22, "latin1");
  if (end < 0) throw zipError();
  const commentBytes = bytes.readUInt16LE(end + 20);
  const archiveEnd = end + 22 + commentBytes;
  if (archiveEnd > bytes.length || !bytes.subarray(archiveEnd).every(isPadding))
    throw new InvalidFile("polyglot", "trailing-data");
  const count = bytes.readUInt16LE(end + 10);
  const directory = bytes.readUInt32LE(end + 16);
  if (count > maxEntries || directory === 0xff_ff_ff_ff) throw new InvalidFile("decompression-bomb", "entries");
  if (directory + bytes.readUInt32LE(end + 12) !== end) throw new InvalidFile("polyglot", "zip");

  const spans: Span[] = [];
  const entries: ZipEntry[] = [];
  let offset = directory;
  for (let index = 0; index < count; index += 1) {
    budget.spend();
    if (offset + 46 > end || bytes.readUInt32LE(offset) !== 0x02_01_4b_50) throw zipError();
    const nameEnd = offset + 46 + bytes.readUInt16LE(offset + 28);
    const { entry, span } = readEntry(bytes, offset, nameEnd, directory);
    entries.push(entry);
    spans.push(span);
    offset = nameEnd + bytes.readUInt16LE(offset + 30) + bytes.readUInt16LE(offset + 32);
  }
  if (offset !== end) throw zipError();
  checkSpans(spans, directory);
  const names = new Set(entries.map(({ name }) => name.toLowerCase()));
  if (names.size < entries.length) throw zipError();
  return entries;
}

type Span = { readonly from: number; readonly to: number };

function readEntry(bytes: Buffer, offset: number, nameEnd: number, directory: number) {
  const name = bytes.toString("utf8", offset + 46, nameEnd);
  if (isUnsafePath(name)) throw new InvalidFile("unsafe-path");
  const flags = bytes.readUInt16LE(offset + 8);
  const method = bytes.readUInt16LE(offset + 10);
  if ((flags & 0x41) !== 0) throw new InvalidFile("encrypted");
  if (method !== 0 && method !== 8) throw new InvalidFile("damaged", "zip-method");
  const packedSize = bytes.readUInt32LE(offset + 20);
  const size = bytes.readUInt32LE(offset + 24);
  const from = bytes.readUInt32LE(offset + 42);
  if (from + 30 > directory || bytes.readUInt32LE(from) !== 0x04_03_4b_50) throw zipError();
  const localName = from + 30 + bytes.readUInt16LE(from + 26);
  if (!bytes.subarray(from + 30, localName).equals(bytes.subarray(offset + 46, nameEnd))) throw zipError();
  const start = localName + bytes.readUInt16LE(from + 28);
  const to = start + packedSize;
  if (to > directory) throw zipError();
  const compressed = bytes.subarray(start, to);
  const checksum = bytes.readUInt32LE(offset + 16);
  return { entry: { name, compressed, stored: method === 0, size, checksum }, span: { from, to } };
}

const isUnsafePath = (name: string) =>
  name === "" ||
  /^[/\\]|^[a-z]:|\\|[^\P{Cc}]/iu.test(name) ||
  name.split("/").some((part) => part === ".." || part === ".");

/** A data descriptor of up to 24 bytes may follow each entry. Overlapping entries indicate a ZIP bomb. */
function checkSpans(spans: readonly Span[], directory: number) {
  let previous = 0;
  for (const { from, to } of [...spans].sort((a, b) => a.from - b.from)) {
    if (from < previous) throw new InvalidFile("decompression-bomb", "overlap");
    if (from - previous > 24 || (previous === 0 && from > 0)) throw new InvalidFile("polyglot", "hidden-data");
    previous = to;
  }
  if (directory - previous > 24) throw new InvalidFile("polyglot", "hidden-data");
}

/** Decompresses a ZIP entry into memory and verifies its size and CRC. */
export function readZipEntry(entry: ZipEntry, budget: InspectionBudget): Buffer {
  const bytes = entry.stored ? entry.compressed : budget.inflate(entry.compressed, "raw");
  if (bytes.length !== entry.size || crc32(bytes) !== entry.checksum) throw zipError();
  return bytes;
}

/**
 * Decompresses a ZIP entry as a stream, charging it to the budget and verifying its size. Passes each chunk to
 * `onChunk`.
 */
export async function streamZipEntry(
  entry: ZipEntry,
  budget: InspectionBudget,
  onChunk?: (chunk: Buffer) => void,
): Promise<void> {
  if (entry.stored) onChunk?.(entry.compressed);
  const size = entry.stored ? entry.compressed.length : await budget.measureCharged(entry.compressed, "raw", onChunk);
  if (size !== entry.size) throw zipError();
}
