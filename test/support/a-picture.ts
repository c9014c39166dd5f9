import { crc32, deflateSync } from "node:zlib";

/** Returns the RGBA colour of an image at coordinates from 0 to 1. */
export type PixelFunction = (x: number, y: number) => readonly [number, number, number, number];

/** Builds an RGBA PNG. */
export const aPicture = (width: number, height: number, paint: PixelFunction): Uint8Array => {
  const rows = Buffer.alloc(height * (1 + 4 * width));
  for (let y = 0; y < height; y += 1) {
    for (let x = 0; x < width; x += 1) {
      rows.set(paint((x + 0.5) / width, (y + 0.5) / height), y * (1 + 4 * width) + 1 + 4 * x);
    }
  }
  const header = Buffer.alloc(13);
  header.writeUInt32BE(width, 0);
  header.writeUInt32BE(height, 4);
  header.set([8, 6, 0, 0, 0], 8);
  return Buffer.concat([
    Buffer.from("89504e470d0a1a0a", "hex"),
    chunk("IHDR", header),
    chunk("IDAT", deflateSync(rows)),
    chunk("IEND", Buffer.alloc(0)),
  ]);
};

/** Builds a PNG of a seal: a red ring with a star on a transparent background. */
export const aSealPicture = (pixels = 426): Uint8Array =>
  aPicture(pixels, pixels, (x, y) => {
    const distance = Math.hypot(x - 0.5, y - 0.5);
    const ray = 0.12 + 0.06 * Math.cos(5 * Math.atan2(y - 0.5, x - 0.5));
    const inked = (distance < 0.5 && distance > 0.45) || (distance < 0.34 && distance > 0.325) || distance < ray;
    return [200, 16, 30, inked ? 210 : 0];
  });

/** Builds a PNG of a signature: a blue wave on a transparent background. */
export const aSignaturePicture = (): Uint8Array =>
  aPicture(480, 190, (x, y) => {
    const waveY = 0.5 + 0.35 * Math.sin(x * 22) * (1 - x);
    return [16, 50, 170, x > 0.03 && x < 0.97 && Math.abs(y - waveY) < 0.05 ? 255 : 0];
  });

const chunk = (type: string, data: Buffer): Buffer => {
  const body = Buffer.concat([Buffer.from(type, "latin1"), data]);
  const [length, checksum] = [Buffer.alloc(4), Buffer.alloc(4)];
  length.writeUInt32BE(data.length);
  checksum.writeUInt32BE(crc32(body));
  return Buffer.concat([length, body, checksum]);
};
