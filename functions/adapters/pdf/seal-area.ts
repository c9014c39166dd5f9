import type { DecisionDocument } from "#schemas/documents/document.ts";
import { type HorizontalSpan, mm } from "./drawing/measures.ts";
import { formatPdfNumber, type Pen, type Rectangle } from "./drawing/pen.ts";
import type { PdfBuilder } from "./file/pdf-builder.ts";
import type { LayoutBlock } from "./layout/layout-block.ts";
import { measureText, splitGraphemes } from "./shaping/shape-text.ts";

/** The standard diameter of an agency's seal. */
const sealDiameter = 36 * mm;

const signatureSize = { width: 48 * mm, height: 19 * mm } as const;

type SealAreaData = Pick<DecisionDocument, "mode" | "issuer">;

/**
 * Lays out the area between the signer's title and name: the signature is centred and the seal overlaps its left third.
 * Blank in a draft.
 */
export const layoutSealArea = (content: SealAreaData, document: PdfBuilder, box: HorizontalSpan): LayoutBlock => ({
  height: sealDiameter + 2 * mm,
  draw: (pen, top) => {
    if (content.mode === "draft") return;
    pen.drawShared(`stamps ${box.x}`, top, (sharedPen) => {
      const { signature, seal } = positionImages(sharedPen.toPdfY(mm + sealDiameter / 2), box);
      if (content.mode === "mock") {
        drawMockSignature(sharedPen, signature.x, signature.y);
        const centre = { x: seal.x + sealDiameter / 2, y: seal.y + sealDiameter / 2 };
        drawMockSeal(sharedPen, centre.x, centre.y, content.issuer.join(" "));
      } else {
        if (document.hasImage("signature")) drawImage(sharedPen, "signature", signature);
        if (document.hasImage("seal")) drawImage(sharedPen, "seal", seal);
      }
    });
    const { seal } = positionImages(pen.toPdfY(top + mm + sealDiameter / 2), box);
    pen.addSignatureField(seal, `Chữ ký số của ${content.issuer.join(" ")}`);
  },
});

/** Positions the signature and seal, vertically centred on a PDF y coordinate. */
function positionImages(centreY: number, box: HorizontalSpan) {
  const signature = {
    x: box.x + (box.width - signatureSize.width) / 2,
    y: centreY - signatureSize.height / 2,
    ...signatureSize,
  };
  const seal = {
    x: signature.x + signature.width / 3 - sealDiameter,
    y: centreY - sealDiameter / 2,
    width: sealDiameter,
    height: sealDiameter,
  };
  return { signature, seal };
}

function drawImage(pen: Pen, name: string, { x, y, width, height }: Rectangle) {
  pen.raw(
    `${formatPdfNumber(width)} 0 0 ${formatPdfNumber(height)} ${formatPdfNumber(x)} ${formatPdfNumber(y)} cm /${name} Do`,
  );
}

/** The sample signature's path, in percent of its size: a start point, then Bézier curves. */
const start = [4, 38] as const;
const curves = [
  [10, 70, 20, 98, 25, 88],
  [29, 78, 17, 30, 14, 10],
  [12, -4, 26, 44, 32, 52],
  [36, 57, 37, 36, 41, 38],
  [45, 40, 43, 55, 48, 53],
  [52, 51, 51, 35, 55, 36],
  [60, 38, 57, 62, 62, 84],
  [65, 96, 70, 90, 66, 70],
  [62, 50, 58, 24, 66, 28],
  [73, 32, 76, 52, 82, 48],
  [88, 44, 90, 38, 97, 50],
] as const;
const flourish = "18 22 m 40 10 70 8 94 26 c";

/** Draws a sample signature in blue, with its lower left corner at the given PDF coordinates. */
function drawMockSignature(pen: Pen, x: number, y: number): void {
  const matrix = `${formatPdfNumber(signatureSize.width / 100, 4)} 0 0 ${formatPdfNumber(signatureSize.height / 100, 4)}`;
  const curvePath = curves.map((curve) => `${curve.join(" ")} c`).join(" ");
  const path = `${start.join(" ")} m ${curvePath} ${flourish} S`;
  pen.raw(`/inked gs 0.06 0.2 0.66 RG 1 J 1 j ${matrix} ${formatPdfNumber(x)} ${formatPdfNumber(y)} cm 1.3 w ${path}`);
}

const red = "0.82 0.06 0.1";

/**
 * Draws the sample seal centred on the given PDF coordinates: a red ring with the issuer's name and MẪU (sample) in the
 * middle.
 */
function drawMockSeal(pen: Pen, x: number, y: number, issuer: string): void {
  const radius = sealDiameter / 2;
  const ring = (ringRadius: number, width: number) => `${formatPdfNumber(width)} w ${circlePath(x, y, ringRadius)} S`;
  const rings = [ring(radius - 1.2, 2.4), ring(radius - 4, 0.6), ring(radius * 0.62, 0.8)];

  const around = { x, y, radius: radius * 0.705 };
  pen.raw(
    [
      `/inked gs ${red} RG ${red} rg ${rings.join(" ")}`,
      ...arcText(pen, issuer.toLocaleUpperCase("vi"), { ...around, span: 4.6, top: true }),
      ...arcText(pen, "• MẪU •", { ...around, span: 1.2, top: false }),
      centredText(pen, "MẪU", 17, x, y - 3),
      centredText(pen, "KHÔNG CÓ GIÁ TRỊ", 4.6, x, y - 11),
    ].join(" "),
  );
}

type Arc = {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /** The maximum angle that the text may cover, in radians. */
  readonly span: number;
  readonly top: boolean;
};

/** Builds the operators for text along a circular arc. Long text is set smaller. */
function arcText(pen: Pen, text: string, { x, y, radius, span, top }: Arc): string[] {
  const width = (part: string, size: number) => measureText(part, "bold", size);
  const size = Math.min(8, (8 * span * radius) / width(text, 8));
  const foot = top ? radius : radius + size * 0.66;
  const turn = top ? -1 : 1;
  let angle = (top ? Math.PI / 2 : -Math.PI / 2) - (turn * width(text, size)) / radius / 2;
  return splitGraphemes(text).map((letter) => {
    const half = (turn * width(letter, size)) / radius / 2;
    angle += half;
    const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
    const rotation = angle + turn * (Math.PI / 2);
    const back = width(letter, size) / 2;
    angle += half;
    return pen.rotatedText(letter, "bold", size, {
      x: x + foot * dx - back * Math.cos(rotation),
      y: y + foot * dy - back * Math.sin(rotation),
      angle: rotation,
    });
  });
}

function centredText(pen: Pen, text: string, size: number, x: number, y: number) {
  const left = x - measureText(text, "bold", size) / 2;
  return pen.rotatedText(text, "bold", size, { x: left, y, angle: 0 });
}

/** Builds the path of a circle from four Bézier curves. */
function circlePath(x: number, y: number, radius: number): string {
  const bend = radius * 0.5523;
  const point = (dx: number, dy: number) => `${formatPdfNumber(x + dx)} ${formatPdfNumber(y + dy)}`;
  return [
    `${point(radius, 0)} m`,
    `${point(radius, bend)} ${point(bend, radius)} ${point(0, radius)} c`,
    `${point(-bend, radius)} ${point(-radius, bend)} ${point(-radius, 0)} c`,
    `${point(-radius, -bend)} ${point(-bend, -radius)} ${point(0, -radius)} c`,
    `${point(bend, -radius)} ${point(radius, -bend)} ${point(radius, 0)} c h`,
  ].join(" ");
}
