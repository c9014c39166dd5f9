import * as mupdf from "mupdf";

/** A greyscale bitmap of a page, one byte per pixel. */
export type GreyBitmap = {
  readonly width: number;
  readonly height: number;
  readonly pixels: Uint8Array | Uint8ClampedArray;
};

const dotsPerInch = 72;

/** Renders every page of a PDF in greyscale at 72 dpi, as both pixels and PNG. */
export const renderPageBitmaps = (pdf: Uint8Array): (GreyBitmap & { readonly png: Uint8Array })[] => {
  const document = mupdf.Document.openDocument(pdf, "application/pdf");
  const scale = mupdf.Matrix.scale(dotsPerInch / 72, dotsPerInch / 72);
  return Array.from({ length: document.countPages() }, (_, index) => {
    const page = document.loadPage(index);
    const pixmap = page.toPixmap(scale, mupdf.ColorSpace.DeviceGray, false, false);
    return { ...toBitmap(pixmap), png: pixmap.asPNG() };
  });
};

/** Decodes a stored PNG snapshot into a greyscale bitmap. */
export const decodeSnapshot = (png: Uint8Array): GreyBitmap => toBitmap(new mupdf.Image(png).toPixmap());

/** About the size of a diacritic at this resolution, so that a missing one is detected. */
const cellPx = 4;

/**
 * Returns the largest difference between two bitmaps within any 4 × 4 pixel cell, in fully black
 * pixels.
 */
export const largestDifference = (a: GreyBitmap, b: GreyBitmap): number => {
  if (a.width !== b.width || a.height !== b.height) return Infinity;
  const columnCount = Math.ceil(a.width / cellPx);
  const sums = new Float64Array(columnCount * Math.ceil(a.height / cellPx));
  a.pixels.forEach((value, index) => {
    const [x, y] = [index % a.width, Math.floor(index / a.width)];
    sums[Math.floor(y / cellPx) * columnCount + Math.floor(x / cellPx)]! += Math.abs(value - (b.pixels[index] ?? 0));
  });
  return Math.max(...sums) / 255;
};

const toBitmap = (pixmap: mupdf.Pixmap): GreyBitmap => {
  const [width, height, stride] = [pixmap.getWidth(), pixmap.getHeight(), pixmap.getStride()];
  const all = pixmap.getPixels();
  const step = pixmap.getNumberOfComponents();
  const pixels = new Uint8Array(width * height);
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) pixels[y * width + x] = all[y * stride + x * step]!;
  }
  return { width, height, pixels };
};
