import jpeg from "jpeg-js";
import { PNG } from "pngjs";
import { reportHandledError } from "../../platform/report-failure.ts";
import type { FileType, Thumbnail } from "../../../schemas/files/dossier.ts";
import { readExif } from "./exif.ts";

/** Four bytes per pixel: red, green, blue, alpha. */
type Bitmap = {
  readonly width: number;
  readonly height: number;
  readonly data: Uint8Array;
};

const maxSidePixels = 160;

/** Thumbnails are stored in the file's record and sent inside the page. */
const maxBytes = 4096;

/** Decoding costs time and memory per pixel. Larger photos come from cameras, which embed a preview. */
const maxDecodedMegapixels = 6;

/**
 * Creates a small upright JPEG thumbnail of a photo. Returns undefined for other files and for
 * photos that are too expensive to decode.
 */
export const makeThumbnail = (bytes: Buffer, type: FileType): Thumbnail | undefined => {
  if (type !== "jpeg" && type !== "png") return undefined;
  const { orientation, preview } = type === "jpeg" ? readExif(bytes) : { orientation: 1 };
  // Prefer the photo itself: an image editor may have left the Exif preview of the unedited photo.
  const bitmap =
    tryDecode(type === "jpeg" ? decodeJpeg : decodePng, bytes) ??
    (preview && tryDecode(decodeJpeg, preview));
  return bitmap && encode(applyOrientation(shrink(bitmap), orientation));
};

/** The decoders throw above their limits and on variants they lack. The file is then listed by name only. */
const tryDecode = (
  decode: (bytes: Buffer) => Bitmap | undefined,
  bytes: Buffer,
): Bitmap | undefined => {
  try {
    const bitmap = decode(bytes);
    return bitmap && bitmap.width * bitmap.height > 0 ? bitmap : undefined;
  } catch (error) {
    reportHandledError(error, "Decode picture for thumbnail");
    return undefined;
  }
};

const decodeJpeg = (bytes: Buffer): Bitmap =>
  jpeg.decode(bytes, {
    useTArray: true,
    maxResolutionInMP: maxDecodedMegapixels,
    maxMemoryUsageInMB: 160,
  });

const decodePng = (bytes: Buffer): Bitmap | undefined =>
  bytes.readUInt32BE(16) * bytes.readUInt32BE(20) > maxDecodedMegapixels * 1e6
    ? undefined
    : PNG.sync.read(bytes);

/** Averages the source pixels of each target pixel, on white where they are transparent. */
const shrink = (source: Bitmap): Bitmap => {
  const scale = Math.min(1, maxSidePixels / Math.max(source.width, source.height));
  const width = Math.ceil(source.width * scale - 0.5) || 1;
  const height = Math.ceil(source.height * scale - 0.5) || 1;
  const sums = new Float64Array(width * height * 4);
  for (let y = 0, from = 0; y < source.height; y += 1) {
    const row = Math.floor((y * height) / source.height) * width;
    for (let x = 0; x < source.width; x += 1, from += 4) {
      const to = (row + Math.floor((x * width) / source.width)) * 4;
      const opacity = (source.data[from + 3] ?? 0) / 255;
      for (let channel = 0; channel < 3; channel += 1) {
        const value = 255 - (255 - (source.data[from + channel] ?? 0)) * opacity;
        sums[to + channel] = (sums[to + channel] ?? 0) + value;
      }
      // The fourth channel counts the pixels.
      sums[to + 3] = (sums[to + 3] ?? 0) + 1;
    }
  }
  const data = Uint8Array.from(sums, (sum, index) => sum / (sums[index - (index % 4) + 3] ?? 1));
  return { width, height, data };
};

/** Applies an Exif orientation: 5 to 8 swap the axes, and each mirrors none, one or both of them. */
const applyOrientation = (source: Bitmap, orientation: number): Bitmap => {
  const swap = orientation >= 5;
  const mirrorX = [2, 3, 7, 8].includes(orientation);
  const mirrorY = [3, 4, 6, 7].includes(orientation);
  const width = swap ? source.height : source.width;
  const height = swap ? source.width : source.height;
  const data = new Uint8Array(source.data.length);
  for (let y = 0; y < source.height; y += 1) {
    for (let x = 0; x < source.width; x += 1) {
      const column = mirrorX ? source.width - 1 - x : x;
      const row = mirrorY ? source.height - 1 - y : y;
      const from = (y * source.width + x) * 4;
      const to = (swap ? column * width + row : row * width + column) * 4;
      data.set(source.data.subarray(from, from + 4), to);
    }
  }
  return { width, height, data };
};

const encode = (bitmap: Bitmap): Thumbnail | undefined => {
  for (const quality of [60, 40, 25, 12, 5]) {
    const { data } = jpeg.encode(bitmap, quality);
    if (data.length > maxBytes) continue;
    return {
      url: `data:image/jpeg;base64,${data.toString("base64")}`,
      width: bitmap.width,
      height: bitmap.height,
    };
  }
  return undefined;
};
