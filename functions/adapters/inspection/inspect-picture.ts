import { crc32 } from "node:zlib";
import type { Effort } from "./effort.ts";
import { Refusal, refuseForeignTail, refuseHiddenPdf, refuseHiddenZip } from "./refusal.ts";

const mostScans = 200;

/** Walks a JPEG from mark to mark, so a picture that breaks off or is endless is not let in. */
// oxlint-disable-next-line typescript/require-await -- one shape for all inspectors
export const inspectJpeg = async (bytes: Buffer, effort: Effort): Promise<null> => {
  refuseHiddenPdf(bytes);
  refuseHiddenZip(bytes);
  let at = 0;
  do at = pictureEnd(bytes, at, effort);
  while (bytes.readUInt16BE(Math.min(at, bytes.length - 2)) === 0xff_d8 && at < bytes.length - 2);
  refuseForeignTail(bytes.subarray(at));
  return null;
};

const pictureEnd = (bytes: Buffer, start: number, effort: Effort): number => {
  let at = start + 2;
  let frames = 0;
  let scans = 0;
  for (;;) {
    effort.spend();
    while (bytes[at] === 0xff && bytes[at + 1] === 0xff) at += 1;
    const marker = bytes[at + 1];
    if (bytes[at] !== 0xff || marker === undefined) throw new Refusal("damaged", "jpeg");
    if (marker === 0xd9) {
      if (frames === 0 || scans === 0) throw new Refusal("damaged", "jpeg");
      return at + 2;
    }
    if (at + 4 > bytes.length) throw new Refusal("damaged", "jpeg");
    const next = at + 2 + bytes.readUInt16BE(at + 2);
    if (next > bytes.length || next < at + 4) throw new Refusal("damaged", "jpeg");
    if (isFrame(marker)) {
      frames += 1;
      checkSize(bytes.subarray(at + 4, next), effort);
    }
    if (marker === 0xda) {
      scans += 1;
      if (scans > mostScans) throw new Refusal("decompression-bomb", "scans");
    }
    at = marker === 0xda ? scanEnd(bytes, next, effort) : next;
  }
};

/** SOF0–SOF15 without the three codes in between that mean tables. */
const isFrame = (marker: number) =>
  marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker);

const checkSize = (frame: Buffer, effort: Effort) => {
  if (frame.length < 6) throw new Refusal("damaged", "jpeg");
  const pixels = frame.readUInt16BE(1) * frame.readUInt16BE(3);
  if (pixels === 0) throw new Refusal("damaged", "jpeg");
  if (pixels > effort.limits.pixels) throw new Refusal("too-many-pixels");
};

/** Inside coded data FF is followed by 00 or a restart mark. */
const scanEnd = (bytes: Buffer, start: number, effort: Effort): number => {
  for (let at = bytes.indexOf(0xff, start); at >= 0; at = bytes.indexOf(0xff, at + 1)) {
    effort.spend();
    const next = bytes[at + 1] ?? 0;
    const coded = next === 0x00 || next === 0xff || (next >= 0xd0 && next <= 0xd7);
    if (!coded) return at;
  }
  throw new Refusal("damaged", "jpeg");
};

type Chunk = { readonly type: string; readonly data: Buffer };

/** Text is not needed to show a picture, and it may be compressed. */
const longestText = 64 * 1024;
const samplesPerPixel: Readonly<Record<number, number>> = { 0: 1, 2: 3, 3: 1, 4: 2, 6: 4 };

/** Checks every chunk of a PNG and unpacks its pixels once, without keeping them. */
export const inspectPng = async (bytes: Buffer, effort: Effort): Promise<null> => {
  refuseHiddenPdf(bytes);
  refuseHiddenZip(bytes);
  const chunks = readChunks(bytes, effort);
  const [header] = chunks;
  if (header?.type !== "IHDR" || header.data.length !== 13) throw new Refusal("damaged", "png");
  const expected = pixelBytes(header.data, effort);
  for (const { type, data } of chunks) {
    const text = type === "zTXt" || type === "iTXt" || type === "tEXt";
    if (text && data.length > longestText) throw new Refusal("decompression-bomb", type);
    if (type === "iCCP") effort.inflate(data.subarray(data.indexOf(0) + 2), "zlib");
  }
  const pixels = chunks.filter(({ type }) => type === "IDAT").map(({ data }) => data);
  const length = await effort.measure(Buffer.concat(pixels), "zlib", (lengthSoFar) => {
    if (lengthSoFar > expected + header.data.readUInt32BE(4) * 4 + 64)
      throw new Refusal("decompression-bomb", "pixels");
  });
  if (length < expected) throw new Refusal("damaged", "png");
  return null;
};

const readChunks = (bytes: Buffer, effort: Effort): Chunk[] => {
  const chunks: Chunk[] = [];
  for (let at = 8; at + 12 <= bytes.length;) {
    effort.spend();
    const end = at + 8 + bytes.readUInt32BE(at);
    if (end + 4 > bytes.length) break;
    const type = bytes.toString("latin1", at + 4, at + 8);
    if (crc32(bytes.subarray(at + 4, end)) !== bytes.readUInt32BE(end))
      throw new Refusal("damaged", "png");
    if (type === "IEND") {
      refuseForeignTail(bytes.subarray(end + 4));
      return chunks;
    }
    chunks.push({ type, data: bytes.subarray(at + 8, end) });
    at = end + 4;
  }
  throw new Refusal("damaged", "png");
};

const pixelBytes = (header: Buffer, effort: Effort): number => {
  const width = header.readUInt32BE(0);
  const height = header.readUInt32BE(4);
  const samples = samplesPerPixel[header.readUInt8(9)];
  if (width === 0 || height === 0 || samples === undefined) throw new Refusal("damaged", "png");
  if (width * height > effort.limits.pixels) throw new Refusal("too-many-pixels");
  const bits = width * samples * header.readUInt8(8);
  // An interlaced picture has more, shorter rows: its size is at least that of its pixels.
  const interlaced = header.readUInt8(12) !== 0;
  return interlaced ? Math.floor((bits * height) / 8) : (Math.ceil(bits / 8) + 1) * height;
};
