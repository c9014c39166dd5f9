/** What a JPEG's Exif block says about showing it. */
export type Exif = {
  /** 1 to 8, as in the Exif standard; 1 is upright. */
  readonly orientation: number;
  /** The small JPEG that cameras embed. */
  readonly preview?: Buffer;
};

const orientationTag = 0x01_12;
const previewOffsetTag = 0x02_01;
const previewLengthTag = 0x02_02;
const shortType = 3;

/** Reads orientation and preview. A missing or malformed block gives the defaults. */
export const readExif = (jpeg: Buffer): Exif => {
  const tiff = findExifBlock(jpeg);
  const littleEndian = tiff.toString("latin1", 0, 2) === "II";
  const read = (at: number, size: number): number => {
    if (at + size > tiff.length) return 0;
    return littleEndian ? tiff.readUIntLE(at, size) : tiff.readUIntBE(at, size);
  };
  const valueOf = (directory: number, tag: number): number => {
    const end = Math.min(tiff.length, directory + 2 + read(directory, 2) * 12);
    for (let at = directory + 2; directory > 0 && at < end; at += 12) {
      if (read(at, 2) === tag) return read(at + 8, read(at + 2, 2) === shortType ? 2 : 4);
    }
    return 0;
  };
  const first = read(4, 4);
  const second = read(first + 2 + read(first, 2) * 12, 4);
  const orientation = valueOf(first, orientationTag);
  const start = valueOf(second, previewOffsetTag);
  const preview = tiff.subarray(start, start + valueOf(second, previewLengthTag));
  return {
    orientation: orientation >= 1 && orientation <= 8 ? orientation : 1,
    ...(preview.length > 0 && { preview }),
  };
};

const findExifBlock = (jpeg: Buffer): Buffer => {
  // Application segments (E0 to EF) come before the picture.
  for (let at = 2; at + 4 <= jpeg.length && jpeg.readUInt16BE(at) >> 4 === 0xf_fe;) {
    const end = at + 2 + jpeg.readUInt16BE(at + 2);
    if (jpeg.toString("latin1", at + 4, at + 10) === "Exif\0\0") return jpeg.subarray(at + 10, end);
    at = end;
  }
  return Buffer.alloc(0);
};
