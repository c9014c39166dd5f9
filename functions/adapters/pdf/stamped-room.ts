import type { DecisionPaper } from "../../../schemas/papers/paper.ts";
import { type Box, mm } from "./measures.ts";
import type { PaperDocument } from "./paper-document.ts";
import { number, type Pen, type Rectangle } from "./pen.ts";
import type { Piece } from "./piece.ts";
import { typeFace } from "./type-face.ts";

/** Across, as the seals of agencies are made. */
const sealDiameter = 36 * mm;

/** Size of the picture of a signature. */
const signatureSize = { width: 48 * mm, height: 19 * mm } as const;

type Signed = Pick<DecisionPaper, "mode" | "issuer">;

/** Room between title and name: the signature in its middle, and the seal over the signature's left third. */
export const stampedRoom = (paper: Signed, document: PaperDocument, box: Box): Piece => ({
  height: sealDiameter + 2 * mm,
  draw: (pen, top) => {
    if (paper.mode === "draft") return;
    pen.repeated(`stamps ${box.x}`, top, (once) => {
      const { signature, seal } = placesAround(once.up(mm + sealDiameter / 2), box);
      if (paper.mode === "mock") {
        drawMockSignature(once, signature.x, signature.y);
        const middle = { x: seal.x + sealDiameter / 2, y: seal.y + sealDiameter / 2 };
        drawMockSeal(once, middle.x, middle.y, paper.issuer.join(" "));
      } else {
        if (document.has("signature")) drawImage(once, "signature", signature);
        if (document.has("seal")) drawImage(once, "seal", seal);
      }
    });
    const { seal } = placesAround(pen.up(top + mm + sealDiameter / 2), box);
    pen.signature(seal, `Chữ ký số của ${paper.issuer.join(" ")}`);
  },
});

/** Where signature and seal stand about a height (PDF's coordinates). */
const placesAround = (middle: number, box: Box) => {
  const signature = {
    x: box.x + (box.width - signatureSize.width) / 2,
    y: middle - signatureSize.height / 2,
    ...signatureSize,
  };
  const seal = {
    x: signature.x + signature.width / 3 - sealDiameter,
    y: middle - sealDiameter / 2,
    width: sealDiameter,
    height: sealDiameter,
  };
  return { signature, seal };
};

const drawImage = (pen: Pen, name: string, { x, y, width, height }: Rectangle) => {
  pen.raw(`${number(width)} 0 0 ${number(height)} ${number(x)} ${number(y)} cm /${name} Do`);
};

/** Points of the pen's way in hundredths of the picture: a start, then curves of three points each. */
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

/** Draws a made-up signature in blue with its lower left corner at a point (PDF's coordinates). */
const drawMockSignature = (pen: Pen, x: number, y: number): void => {
  const matrix = `${number(signatureSize.width / 100, 4)} 0 0 ${number(signatureSize.height / 100, 4)}`;
  const way = curves.map((curve) => `${curve.join(" ")} c`).join(" ");
  const path = `${start.join(" ")} m ${way} ${flourish} S`;
  pen.raw(
    `/inked gs 0.06 0.2 0.66 RG 1 J 1 j ${matrix} ${number(x)} ${number(y)} cm 1.3 w ${path}`,
  );
};

const red = "0.82 0.06 0.1";

/** Draws the sample seal around a point (PDF's coordinates): a red ring with the body's name, and MẪU in its middle. */
const drawMockSeal = (pen: Pen, x: number, y: number, body: string): void => {
  const radius = sealDiameter / 2;
  const ring = (at: number, width: number) => `${number(width)} w ${circle(x, y, at)} S`;
  const rings = [ring(radius - 1.2, 2.4), ring(radius - 4, 0.6), ring(radius * 0.62, 0.8)];

  const around = { x, y, radius: radius * 0.705 };
  pen.raw(
    [
      `/inked gs ${red} RG ${red} rg ${rings.join(" ")}`,
      ...arc(pen, body.toLocaleUpperCase("vi"), { ...around, span: 4.6, top: true }),
      ...arc(pen, "• MẪU •", { ...around, span: 1.2, top: false }),
      middle(pen, "MẪU", 17, x, y - 3),
      middle(pen, "KHÔNG CÓ GIÁ TRỊ", 4.6, x, y - 11),
    ].join(" "),
  );
};

type Arc = {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /** Radians the text may take. */
  readonly span: number;
  readonly top: boolean;
};

/** Letters standing on a ring, spread evenly; smaller when the name is long. */
const arc = (pen: Pen, text: string, { x, y, radius, span, top }: Arc): string[] => {
  const { width } = typeFace("bold");
  const size = Math.min(8, (8 * span * radius) / width(text, 8));
  const foot = top ? radius : radius + size * 0.66;
  const turn = top ? -1 : 1;
  let angle = (top ? Math.PI / 2 : -Math.PI / 2) - (turn * width(text, size)) / radius / 2;
  return Array.from(text, (letter) => {
    const half = (turn * width(letter, size)) / radius / 2;
    angle += half;
    const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
    const lean = angle + turn * (Math.PI / 2);
    const back = width(letter, size) / 2;
    angle += half;
    return pen.turned(letter, "bold", size, {
      x: x + foot * dx - back * Math.cos(lean),
      y: y + foot * dy - back * Math.sin(lean),
      angle: lean,
    });
  });
};

const middle = (pen: Pen, text: string, size: number, x: number, y: number) => {
  const at = x - typeFace("bold").width(text, size) / 2;
  return pen.turned(text, "bold", size, { x: at, y, angle: 0 });
};

/** The path of a circle, as four curves. */
const circle = (x: number, y: number, radius: number): string => {
  const bend = radius * 0.5523;
  const point = (dx: number, dy: number) => `${number(x + dx)} ${number(y + dy)}`;
  return [
    `${point(radius, 0)} m`,
    `${point(radius, bend)} ${point(bend, radius)} ${point(0, radius)} c`,
    `${point(-bend, radius)} ${point(-radius, bend)} ${point(-radius, 0)} c`,
    `${point(-radius, -bend)} ${point(-bend, -radius)} ${point(0, -radius)} c`,
    `${point(bend, -radius)} ${point(radius, -bend)} ${point(radius, 0)} c h`,
  ].join(" ");
};
