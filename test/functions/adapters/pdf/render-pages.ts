import * as mupdf from "mupdf";

/** A rectangle on a page, in millimetres from the top left corner. */
export type Area = {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
};

/** A character with its position, size and font from the PDF's text layer. */
export type RenderedChar = Area & {
  readonly text: string;
  readonly size: number;
  readonly font: string;
};

/**
 * Which pixels to match: `trace` includes the faintest anti-aliased edges, `black` is text, `red`
 * seals, `blue` signatures and `pale` a watermark.
 */
type Ink = "any" | "trace" | "black" | "red" | "blue" | "pale";

const isInk: Readonly<Record<Ink, (r: number, g: number, b: number) => boolean>> = {
  trace: (r, g, b) => Math.min(r, g, b) < 255,
  any: (r, g, b) => Math.min(r, g, b) < 200,
  black: (r, g, b) => Math.max(r, g, b) < 110,
  red: (r, g, b) => r > 150 && r - g > 60 && r - b > 60,
  blue: (r, _g, b) => b > 120 && b - r > 50,
  pale: (r, g, b) => r > 215 && r < 245 && r === g && g === b,
};

/** A rendered PDF page, with its text layer and methods that measure its pixels. */
export type RenderedPage = ReturnType<typeof renderPage>;

/** Renders every page of a PDF with MuPDF, which is independent of the code that wrote it. */
export const renderPages = (pdf: Uint8Array, dotsPerInch = 100): RenderedPage[] => {
  const document = mupdf.Document.openDocument(pdf, "application/pdf");
  return Array.from({ length: document.countPages() }, (_, index) => renderPage(document.loadPage(index), dotsPerInch));
};

const renderPage = (page: mupdf.Page, dotsPerInch: number) => {
  const pixelsPerMm = dotsPerInch / 25.4;
  let cached: RgbBitmap | undefined;
  // Rasterised lazily: long documents have many pages and each test inspects only a few.
  const picture = () => (cached ??= rasterise(page, dotsPerInch / 72));
  let letters: RenderedChar[] | undefined;
  let lines: (Area & { text: string })[] | undefined;

  const scan = (area: Area, onPixel: (x: number, y: number, darkness: number) => void, ink: Ink) => {
    const { pixels, width, height, stride } = picture();
    const [x1, x2] = [Math.floor(area.left * pixelsPerMm), Math.ceil(area.right * pixelsPerMm)];
    const [y1, y2] = [Math.floor(area.top * pixelsPerMm), Math.ceil(area.bottom * pixelsPerMm)];
    for (let y = Math.max(0, y1); y < Math.min(height, y2); y++) {
      for (let x = Math.max(0, x1); x < Math.min(width, x2); x++) {
        const offset = y * stride + x * 3;
        const [r, g, b] = [pixels[offset]!, pixels[offset + 1]!, pixels[offset + 2]!];
        if (r === 255 && g === 255 && b === 255) continue;
        if (isInk[ink](r, g, b)) onPixel(x, y, 255 - (r + g + b) / 3);
      }
    }
  };

  return {
    sheet: pageSize(page),
    get letters() {
      return (letters ??= extractChars(page));
    },
    get lines() {
      return (lines ??= extractLines(page));
    },

    /** Returns the amount of ink in an area, counting one per fully black pixel. */
    inkIn: (area: Area, ink: Ink = "any"): number => {
      let total = 0;
      scan(area, (_x, _y, darkness) => (total += darkness / 255), ink);
      return total;
    },

    /** Returns the bounding box of the matching ink in an area, or undefined if there is none. */
    bounds: (area: Area = wholePage, ink: Ink = "any"): Area | undefined => {
      let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
      const widen = (x: number, y: number) => {
        left = Math.min(left, x);
        right = Math.max(right, x + 1);
        top = Math.min(top, y);
        bottom = Math.max(bottom, y + 1);
      };
      scan(area, widen, ink);
      if (left === Infinity) return undefined;
      return {
        left: left / pixelsPerMm,
        top: top / pixelsPerMm,
        right: right / pixelsPerMm,
        bottom: bottom / pixelsPerMm,
      };
    },
  };
};

type RgbBitmap = {
  readonly pixels: Uint8ClampedArray;
  readonly width: number;
  readonly height: number;
  readonly stride: number;
};

const rasterise = (page: mupdf.Page, scale: number): RgbBitmap => {
  const pixmap = page.toPixmap(
    mupdf.Matrix.scale(scale, scale),
    mupdf.ColorSpace.DeviceRGB,
    false,
    // Omits the placeholder that MuPDF draws on an unsigned signature field.
    false,
  );
  const [width, height, stride] = [pixmap.getWidth(), pixmap.getHeight(), pixmap.getStride()];
  // Copied because MuPDF's WebAssembly memory moves when it grows.
  return { pixels: pixmap.getPixels().slice(), width, height, stride };
};

/** The area of a whole portrait A4 page. */
export const wholePage: Area = { left: 0, top: 0, right: 210, bottom: 297 };

const mmPerPoint = 25.4 / 72;

const pageSize = (page: mupdf.Page) => {
  const [left, top, right, bottom] = page.getBounds();
  return { width: (right - left) * mmPerPoint, height: (bottom - top) * mmPerPoint };
};

const extractChars = (page: mupdf.Page): RenderedChar[] => {
  const letters: RenderedChar[] = [];
  page.toStructuredText("preserve-whitespace").walk({
    onChar: (text, _origin, font, size, [x1, y1, x2, , , , , y2]) => {
      const box = {
        left: x1 * mmPerPoint,
        top: y1 * mmPerPoint,
        right: x2 * mmPerPoint,
        bottom: y2 * mmPerPoint,
      };
      letters.push({ text, size: Math.round(size * 10) / 10, font: font.getName(), ...box });
    },
  });
  return letters;
};

/** Returns each line's text and bounding box, excluding trailing whitespace from the box. */
const extractLines = (page: mupdf.Page): (Area & { text: string })[] => {
  const lines: (Area & { text: string })[] = [];
  let text = "";
  let box: mupdf.Rect = [0, 0, 0, 0];
  let end = 0;
  page.toStructuredText("preserve-whitespace").walk({
    beginLine: (bounds) => {
      text = "";
      box = bounds;
    },
    onChar: (letter, _origin, _font, _size, [, , right]) => {
      text += letter;
      if (letter.trim() !== "") end = right;
    },
    endLine: () => {
      const [left, top, , bottom] = box.map((value) => value * mmPerPoint) as mupdf.Rect;
      const right = end * mmPerPoint;
      lines.push({ text, left, top, right, bottom });
    },
  });
  return lines;
};
