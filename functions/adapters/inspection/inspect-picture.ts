import { crc32 } from "node:zlib";
import type { InspectionBudget } from "./inspection-budget.ts";
import { InvalidFile, assertSafeTrailingData, assertNoHiddenPdf, assertNoHiddenZip } from "./invalid-file.ts";

const maxScans = 200;

const startOfScan = 0xda;
const endOfImage = 0xd9;

/** Validates a JPEG marker by marker. Rejects a truncated image and one with too many scans or pixels. */
// oxlint-disable-next-line typescript/require-await -- one shape for all inspectors
export async function inspectJpeg(bytes: Buffer, budget: InspectionBudget): Promise<null> {
  assertNoHiddenPdf(bytes);
  assertNoHiddenZip(bytes);
  // Further pictures after the first (depth and gain maps) are never displayed, and may be cut off.
  assertSafeTrailingData(bytes.subarray(findImageEnd(bytes, budget)));
  return null;
}

function findImageEnd(bytes: Buffer, budget: InspectionBudget): number {
  let offset = 2;
  let frames = 0;
  let scans = 0;
  for (;;) {
    budget.spend();
    offset = skipPadding(bytes, offset);
    const marker = bytes[offset + 1];
    if (bytes[offset] !== 0xff || marker === undefined) throw new InvalidFile("damaged", "jpeg");
    if (marker === endOfImage) break;

    const segmentEnd = findSegmentEnd(bytes, offset);
    if (isFrameMarker(marker)) {
      frames += 1;
      checkSize(bytes.subarray(offset + 4, segmentEnd), budget);
    }
    if (marker === startOfScan) {
      scans += 1;
      if (scans > maxScans) throw new InvalidFile("decompression-bomb", "scans");
    }
    offset = marker === startOfScan ? findScanEnd(bytes, segmentEnd, budget) : segmentEnd;
  }

  if (frames === 0 || scans === 0) throw new InvalidFile("damaged", "jpeg");
  return offset + 2;
}

/** Decoders skip fill bytes, and the zeros with which some scanners pad a segment. */
function skipPadding(bytes: Buffer, start: number): number {
  let offset = start;
  while (bytes[offset] === 0 || (bytes[offset] === 0xff && bytes[offset + 1] === 0xff)) offset += 1;
  return offset;
}

/** A segment starts with two bytes of marker and two of length. The length includes itself, but not the marker. */
function findSegmentEnd(bytes: Buffer, start: number): number {
  if (start + 4 > bytes.length) throw new InvalidFile("damaged", "jpeg");
  const end = start + 2 + bytes.readUInt16BE(start + 2);
  if (end > bytes.length || end < start + 4) throw new InvalidFile("damaged", "jpeg");
  return end;
}

/** SOF0 to SOF15, excluding the three codes in that range that are not frame markers. */
const isFrameMarker = (marker: number) => marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker);

function checkSize(frame: Buffer, budget: InspectionBudget) {
  if (frame.length < 6) throw new InvalidFile("damaged", "jpeg");
  const pixels = frame.readUInt16BE(1) * frame.readUInt16BE(3);
  if (pixels === 0) throw new InvalidFile("damaged", "jpeg");
  if (pixels > budget.limits.pixels) throw new InvalidFile("too-many-pixels");
}

/** Finds the end of a scan. Within entropy-coded data, FF is followed by 00 or a restart marker. */
function findScanEnd(bytes: Buffer, start: number, budget: InspectionBudget): number {
  for (let offset = bytes.indexOf(0xff, start); offset >= 0; offset = bytes.indexOf(0xff, offset + 1)) {
    budget.spend();
    const next = bytes[offset + 1] ?? 0;
    const coded = next === 0x00 || next === 0xff || (next >= 0xd0 && next <= 0xd7);
    if (!coded) return offset;
  }
  throw new InvalidFile("damaged", "jpeg");
}

type Chunk = { readonly type: string; readonly data: Buffer };

const samplesPerPixel: Readonly<Record<number, number>> = { 0: 1, 2: 3, 3: 1, 4: 2, 6: 4 };

/** Validates every chunk of a PNG and decompresses its pixel data once, without retaining it. */
export async function inspectPng(bytes: Buffer, budget: InspectionBudget): Promise<null> {
  assertNoHiddenPdf(bytes);
  assertNoHiddenZip(bytes);
  const chunks = readChunks(bytes, budget);
  const [header] = chunks;
  if (header?.type !== "IHDR" || header.data.length !== 13) throw new InvalidFile("damaged", "png");
  const expected = computePixelBytes(header.data, budget);
  for (const { type, data } of chunks) {
    if (type === "iCCP") budget.inflate(data.subarray(data.indexOf(0) + 2), "zlib");
  }
  const pixels = chunks.filter(({ type }) => type === "IDAT").map(({ data }) => data);
  const length = await budget.measure(Buffer.concat(pixels), "zlib", (lengthSoFar) => {
    if (lengthSoFar > expected + header.data.readUInt32BE(4) * 4 + 64)
      throw new InvalidFile("decompression-bomb", "pixels");
  });
  if (length < expected) throw new InvalidFile("damaged", "png");
  return null;
}

function readChunks(bytes: Buffer, budget: InspectionBudget): Chunk[] {
  const chunks: Chunk[] = [];
  for (let offset = 8; offset + 12 <= bytes.length;) {
    budget.spend();
    const end = offset + 8 + bytes.readUInt32BE(offset);
    if (end + 4 > bytes.length) break;
    const type = bytes.toString("latin1", offset + 4, offset + 8);
    if (crc32(bytes.subarray(offset + 4, end)) !== bytes.readUInt32BE(end)) throw new InvalidFile("damaged", "png");
    if (type === "IEND") {
      assertSafeTrailingData(bytes.subarray(end + 4));
      return chunks;
    }
    chunks.push({ type, data: bytes.subarray(offset + 8, end) });
    offset = end + 4;
  }
  throw new InvalidFile("damaged", "png");
}

function computePixelBytes(header: Buffer, budget: InspectionBudget): number {
  const width = header.readUInt32BE(0);
  const height = header.readUInt32BE(4);
  const samples = samplesPerPixel[header.readUInt8(9)];
  if (width === 0 || height === 0 || samples === undefined) throw new InvalidFile("damaged", "png");
  if (width * height > budget.limits.pixels) throw new InvalidFile("too-many-pixels");
  const bits = width * samples * header.readUInt8(8);
  // An interlaced image has more, shorter rows, so only a lower bound on its size is computed.
  const interlaced = header.readUInt8(12) !== 0;
  return interlaced ? Math.floor((bits * height) / 8) : (Math.ceil(bits / 8) + 1) * height;
}
