/** The display information in a JPEG's Exif block. */
export type Exif = {
  /** 1 to 8, as in the Exif standard; 1 is upright. */
  readonly orientation: number;
  /** The thumbnail JPEG that cameras embed. */
  readonly preview?: Buffer;
};

const orientationTag = 0x01_12;
const previewOffsetTag = 0x02_01;
const previewLengthTag = 0x02_02;
const shortType = 3;

/** Reads a JPEG's Exif orientation and thumbnail. Returns the defaults if the block is missing or malformed. */
export function readExif(jpeg: Buffer): Exif {
  const tiff = findExifBlock(jpeg);
  const littleEndian = tiff.toString("latin1", 0, 2) === "II";
  const read = (offset: number, size: number): number => {
    if (offset + size > tiff.length) return 0;
    return littleEndian ? tiff.readUIntLE(offset, size) : tiff.readUIntBE(offset, size);
  };
  const readTag = (directory: number, tag: number): number => {
    const end = Math.min(tiff.length, directory + 2 + read(directory, 2) * 12);
    for (let offset = directory + 2; directory > 0 && offset < end; offset += 12) {
      if (read(offset, 2) === tag) return read(offset + 8, read(offset + 2, 2) === shortType ? 2 : 4);
    }
    return 0;
  };
  const first = read(4, 4);
  const second = read(first + 2 + read(first, 2) * 12, 4);
  const orientation = readTag(first, orientationTag);
  const start = readTag(second, previewOffsetTag);
  const preview = tiff.subarray(start, start + readTag(second, previewLengthTag));
  return {
    orientation: orientation >= 1 && orientation <= 8 ? orientation : 1,
    ...(preview.length > 0 && { preview }),
  };
}

function findExifBlock(jpeg: Buffer): Buffer {
  // Application segments (E0 to EF) precede the image data.
  for (let offset = 2; offset + 4 <= jpeg.length && jpeg.readUInt16BE(offset) >> 4 === 0xf_fe;) {
    const end = offset + 2 + jpeg.readUInt16BE(offset + 2);
    if (jpeg.toString("latin1", offset + 4, offset + 10) === "Exif\0\0") return jpeg.subarray(offset + 10, end);
    offset = end;
  }
  return Buffer.alloc(0);
}
