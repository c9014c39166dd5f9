import { mm } from "./measures.ts";
import { formatPdfNumber, type Pen, type Rectangle } from "./pen.ts";

/** The certificate's colours as PDF RGB operands: seal red and gold. */
export const certificateColours = { red: "0.65 0.086 0.114", gold: "0.74 0.56 0.24" } as const;

const outerMargin = 9 * mm;
const bandWidth = 7 * mm;

/** The distance from the page edge to the text area inside the certificate border, in points. */
export const certificateTextInset = outerMargin + bandWidth + 5 * mm;

/** Draws the certificate border: two red lines with a gold braid between them, and a square at each corner. */
export function drawCertificateBorder(pen: Pen): void {
  const { width, height } = pen.pageSize;
  const insetRectangle = (inset: number): Rectangle => ({
    x: inset,
    y: inset,
    width: width - 2 * inset,
    height: height - 2 * inset,
  });
  const [outside, inside] = [insetRectangle(outerMargin), insetRectangle(outerMargin + bandWidth)];
  const middle = insetRectangle(outerMargin + bandWidth / 2);
  pen.raw(
    [
      `${certificateColours.red} RG`,
      `1.8 w ${rectanglePath(outside)} S`,
      `0.7 w ${rectanglePath(inside)} S`,
      `${certificateColours.gold} RG 0.6 w`,
      `${rectanglePath(insetRectangle(outerMargin + 1.2 * mm))} S`,
      `${rectanglePath(insetRectangle(outerMargin + bandWidth - 1.2 * mm))} S`,
      ...getSides(middle).flatMap(buildBraid),
      ...getCorners(middle).map(buildCorner),
    ].join(" "),
  );
}

const rectanglePath = ({ x, y, width, height }: Rectangle) =>
  `${formatPdfNumber(x)} ${formatPdfNumber(y)} ${formatPdfNumber(width)} ${formatPdfNumber(height)} re`;

/** One side of the border: its start point, length and direction. */
type Side = {
  readonly x: number;
  readonly y: number;
  readonly length: number;
  readonly vertical: boolean;
};

const cornerSide = bandWidth + 2.4 * mm;

function getSides({ x, y, width, height }: Rectangle): Side[] {
  const gap = cornerSide / 2;
  const across = { x: x + gap, length: width - 2 * gap, vertical: false };
  const up = { y: y + gap, length: height - 2 * gap, vertical: true };
  return [
    { ...across, y },
    { ...across, y: y + height },
    { ...up, x },
    { ...up, x: x + width },
  ];
}

const waveAmplitude = 1.75 * mm;

/** Builds the paths of two interlaced waves that fill a side. */
function buildBraid({ x, y, length, vertical }: Side): string[] {
  const waves = Math.round(length / (7 * mm)) * 2;
  const step = length / waves;
  const point = (along: number, offset: number) =>
    vertical
      ? `${formatPdfNumber(x + offset)} ${formatPdfNumber(y + along)}`
      : `${formatPdfNumber(x + along)} ${formatPdfNumber(y + offset)}`;
  return [1, -1].map((first) => {
    const curves = Array.from({ length: waves }, (_, index) => {
      const offset = (index % 2 === 0 ? first : -first) * waveAmplitude * (4 / 3);
      const from = index * step;
      return `${point(from + step * 0.36, offset)} ${point(from + step * 0.64, offset)} ${point(from + step, 0)} c`;
    });
    return `${point(0, 0)} m ${curves.join(" ")} S`;
  });
}

const getCorners = ({ x, y, width, height }: Rectangle) =>
  [x, x + width].flatMap((cx) => [y, y + height].map((cy) => ({ x: cx, y: cy })));

/** Builds a white square with a red outline and a gold five-pointed star. */
function buildCorner({ x, y }: { readonly x: number; readonly y: number }): string {
  const half = cornerSide / 2;
  const square = (inset: number) =>
    rectanglePath({
      x: x - half + inset,
      y: y - half + inset,
      width: cornerSide - 2 * inset,
      height: cornerSide - 2 * inset,
    });
  return [
    `q 1 g ${certificateColours.red} RG 1.4 w ${square(0)} B`,
    `${certificateColours.gold} RG 0.6 w ${square(1.1 * mm)} S`,
    `${certificateColours.gold} rg ${starPath(x, y, half - 2 * mm)} f Q`,
  ].join(" ");
}

function starPath(x: number, y: number, radius: number): string {
  const points = Array.from({ length: 10 }, (_, index) => {
    const reach = index % 2 === 0 ? radius : radius * 0.382;
    const angle = Math.PI / 2 + (index * Math.PI) / 5;
    return `${formatPdfNumber(x + reach * Math.cos(angle))} ${formatPdfNumber(y + reach * Math.sin(angle))}`;
  });
  return `${points.map((point, index) => `${point} ${index === 0 ? "m" : "l"}`).join(" ")} h`;
}
