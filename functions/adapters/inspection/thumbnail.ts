import jpeg from "jpeg-js";
import { PNG } from "pngjs";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { FileType, Thumbnail } from "#schemas/files/dossier.ts";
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
 * Creates a small upright JPEG thumbnail of a photo. Returns undefined for other files and for photos that are too
 * expensive to decode.
 */
export function makeThumbnail(bytes: Buffer, type: FileType): Thumbnail | undefined {
  if (type !== "jpeg" && type !== "png") return undefined;
  const { orientation, preview } = type === "jpeg" ? readExif(bytes) : { orientation: 1 };
  // Prefer the photo itself: an image editor may have left the Exif preview of the unedited photo.
  const bitmap =
    tryDecode(type === "jpeg" ? decodeJpeg : decodePng, bytes) ?? (preview && tryDecode(decodeJpeg, preview));
  return bitmap && encode(applyOrientation(shrink(bitmap), orientation));
}

/** The decoders throw above their limits and on variants they lack. The file is then listed by name only. */
function tryDecode(decode: (bytes: Buffer) => Bitmap | undefined, bytes: Buffer): Bitmap | undefined {
  try {
    const bitmap = decode(bytes);
    return bitmap && bitmap.width * bitmap.height > 0 ? bitmap : undefined;
  } catch (error) {
    reportHandledError(error, "Decode picture for thumbnail");
    return undefined;
  }
}

const decodeJpeg = (bytes: Buffer): Bitmap =>
  jpeg.decode(bytes, {
    useTArray: true,
    maxResolutionInMP: maxDecodedMegapixels,
    maxMemoryUsageInMB: 160,
  });

const decodePng = (bytes: Buffer): Bitmap | undefined =>
  bytes.readUInt32BE(16) * bytes.readUInt32BE(20) > maxDecodedMegapixels * 1e6 ? undefined : PNG.sync.read(bytes);

/** Averages the source pixels of each target pixel, on white where they are transparent. */
function shrink(source: Bitmap): Bitmap {
  const scale = Math.min(1, maxSidePixels / Math.max(source.width, source.height));
  const width = Math.ceil(source.width * scale - 0.5) || 1;
  const height = Math.ceil(source.height * scale - 0.5) || 1;
  const data = new Uint8Array(width * height * 4);
  const columnStart = (x: number) => Math.ceil((x * source.width) / width);
  const rowStart = (y: number) => Math.ceil((y * source.height) / height);
  for (let y = 0; y < height; y += 1) {
    for (let x = 0; x < width; x += 1) {
      const [left, right] = [columnStart(x), columnStart(x + 1)];
      const colour = averageColour(source, {
        left,
        right,
        top: rowStart(y),
        bottom: rowStart(y + 1),
      });
      data.set(colour, (y * width + x) * 4);
    }
  }
  return { width, height, data };
}

/** `right` and `bottom` are exclusive. */
type Area = Readonly<Record<"bottom" | "left" | "right" | "top", number>>;

function averageColour({ data, width }: Bitmap, { left, right, top, bottom }: Area): number[] {
  let [red, green, blue] = [0, 0, 0];
  for (let y = top; y < bottom; y += 1) {
    for (let at = (y * width + left) * 4; at < (y * width + right) * 4; at += 4) {
      // Sums the distance from white, so that a transparent pixel adds nothing.
      const alpha = data[at + 3] ?? 0;
      red += (255 - (data[at] ?? 0)) * alpha;
      green += (255 - (data[at + 1] ?? 0)) * alpha;
      blue += (255 - (data[at + 2] ?? 0)) * alpha;
    }
  }
  const weight = (right - left) * (bottom - top) * 255;
  return [255 - red / weight, 255 - green / weight, 255 - blue / weight, 255];
}

/** Applies an Exif orientation: 5 to 8 swap the axes, and each mirrors none, one or both of them. */
function applyOrientation(source: Bitmap, orientation: number): Bitmap {
  if (orientation === 1) return source;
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
}

function encode(bitmap: Bitmap): Thumbnail | undefined {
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
}
