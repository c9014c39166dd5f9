import type {
  CertificateHolder,
  CertificatesPaper,
} from "../../../schemas/papers/certificate-paper.ts";
import { certificateInk, drawBorder, insideBorder } from "./certificate-border.ts";
import { checkMark } from "./check-mark.ts";
import { dateInWords, nation, numberInWords, signatureColumn } from "./decree-parts.ts";
import { type Box, mm, sheet, type Sheet } from "./measures.ts";
import { type PaperDocument, paperDocument } from "./paper-document.ts";
import type { Pen } from "./pen.ts";
import { type Piece, stack } from "./piece.ts";
import { stampedRoom } from "./stamped-room.ts";
import { ruleUnder, textBlock } from "./text-block.ts";
import type { Run } from "./typeset.ts";

/** A4 on its side. */
const landscape: Sheet = { width: sheet.height, height: sheet.width };

const inner: Box = { x: insideBorder, width: landscape.width - 2 * insideBorder };
const record: Box = { x: inner.x + 4 * mm, width: 92 * mm };
const signature: Box = { x: inner.x + inner.width - 108 * mm, width: 108 * mm };
const middle: Box = { x: inner.x + 8 * mm, width: inner.width - 16 * mm };
const [top, bottom] = [insideBorder, landscape.height - insideBorder];

/** The certificates of a decision, a page for each holder: the same bytes for the same paper. */
export const drawCertificates = async (paper: CertificatesPaper): Promise<Uint8Array> => {
  const document = await paperDocument({
    title: paper.words.title,
    subject: paper.merit,
    author: paper.issuer.join(" "),
    keywords: [paper.award.toLocaleLowerCase("vi"), "thi đua", "khen thưởng"],
    date: paper.date,
    data: paper,
  });
  for (const holder of paper.holders) {
    const pen = document.addPage(landscape);
    // From the lower edge, because the frame is drawn in PDF's own coordinates.
    pen.repeated("border", landscape.height, drawBorder);
    drawTexts(pen, paper, holder, document);
    if (paper.mode === "mock") drawSample(pen, paper.words.sample);
  }
  return document.finish();
};

const drawTexts = (
  pen: Pen,
  paper: CertificatesPaper,
  holder: CertificateHolder,
  document: PaperDocument,
) => {
  const signed = stack(certificateSignature(paper, document, signature));
  const [above, below] = [certificateNumber(paper, record), certificateCode(paper, record)];
  const roll = bottom - below.height - rollHeight;

  const head = certificateHead(paper, inner);
  head.draw(pen, top);
  const room = { from: top + head.height + 10, to: bottom - signed.height - 12 };
  const body = certificateBody(paper, holder, middle, room.to - room.from);
  body.draw(pen, room.from + (room.to - room.from - body.height) / 2);

  signed.draw(pen, bottom - signed.height);
  above.draw(pen, roll - above.height);
  rollLine(paper, holder, record).draw(pen, roll);
  below.draw(pen, bottom - below.height);
};

/** Outside the frame, where it spoils nothing and cannot be overlooked. */
const drawSample = (pen: Pen, text: string) => {
  const line = textBlock([{ text, style: "regular", size: 8.5 }], inner, { align: "centre" });
  stack(line).draw(pen, landscape.height - 7.4 * mm);
};

const line = (text: string, box: Box) =>
  textBlock([{ text, style: "regular", size: 12 }], box, { leading: 1.25 });

/** Number and day of the decision, at the lower left. */
const certificateNumber = (paper: CertificatesPaper, box: Box): Piece => {
  const { words, number, code, date } = paper;
  return stack([
    ...line(`${words.decision} ${numberInWords(number)}/${code}`, box),
    ...line(dateInWords(date), box),
  ]);
};

/** The room of the line that differs from holder to holder. */
const rollHeight = 12 * 1.25 + 3 * mm;

/** The entry in the roll of honour, under number and day. */
const rollLine = (
  { words }: Pick<CertificatesPaper, "words">,
  { rollNumber }: CertificateHolder,
  box: Box,
): Piece => stack(line(`${words.roll} ${rollNumber}`, box));

/** The code by which a reader checks the decision. */
const certificateCode = ({ verifyUrl }: CertificatesPaper, box: Box): Piece =>
  stack(checkMark({ verifyUrl }, box));

/** Place, day, title, room for signature and seal, name, at the lower right. */
const certificateSignature = (
  paper: CertificatesPaper,
  document: PaperDocument,
  box: Box,
): Piece[] => [
  ...textBlock(
    [{ text: `${paper.place}, ${dateInWords(paper.date)}`, style: "italic", size: 14 }],
    box,
    { align: "centre" },
  ),
  ...signatureColumn(paper.signature, {
    box,
    size: 14,
    room: byHand(stampedRoom(paper, document, box)),
  }),
];

/** A certificate is stamped and signed on the print, so the file has no field for a signature. */
const byHand = (room: Piece): Piece => ({
  ...room,
  draw: (pen, top) => {
    room.draw({ ...pen, signature: () => undefined }, top);
  },
});

type Text = Pick<CertificatesPaper, "authority" | "act" | "award" | "inscription" | "merit">;

/** State, motto and who gives, at the head of a certificate. */
const certificateHead = ({ authority }: Pick<Text, "authority">, box: Box): Piece => {
  const line = (text: string, size: number, gap = 0) =>
    textBlock([{ text, style: "bold", size }], box, { align: "centre", gap });
  const motto = { text: nation.motto, style: "bold", size: 15 } as const;
  return stack([
    ...line(nation.name, 14),
    ...line(motto.text, motto.size),
    ruleUnder([motto], 1, box),
    ...line(authority, 15, 12),
  ]);
};

/**
 * What is given, to whom and what for. Letters grow smaller together until all of it fits a height,
 * and the name also until it takes no more than three lines, so that a long name is whole and large.
 */
const certificateBody = (
  text: Text,
  holder: CertificateHolder,
  box: Box,
  height: number,
): Piece => {
  for (const scale of scales) {
    const body = stack(bodyAt(text, holder, box, scale));
    if (body.height <= height) return body;
  }
  return stack(bodyAt(text, holder, box, scales.at(-1) ?? 1));
};

const scales = [1, 0.94, 0.88, 0.82, 0.76, 0.7, 0.64, 0.58, 0.52, 0.46] as const;
const mostNameLines = 3;

const bodyAt = (
  text: Text,
  { name, about }: CertificateHolder,
  box: Box,
  scale: number,
): Piece[] => {
  const set = (run: Run, gap: number, mostLines = 2): Piece[] => {
    const at = (size: number) =>
      textBlock([{ ...run, size }], box, { align: "centre", gap: gap * scale, leading: 1.16 });
    let size = run.size * scale;
    while (at(size).length > mostLines && size > run.size * 0.45) size *= 0.94;
    return at(size);
  };
  return [
    ...set({ text: text.act, style: "regular", size: 18 }, 0),
    ...inked(set({ text: text.award, style: "bold", size: 46 }, 2, 1), certificateInk.red),
    ...(text.inscription === undefined
      ? []
      : inked(set({ text: text.inscription, style: "bold", size: 20 }, 0), certificateInk.red)),
    ...set({ text: name, style: "bold", size: 30 }, 12, mostNameLines),
    ...(about === undefined ? [] : set({ text: about, style: "regular", size: 16 }, 4, 3)),
    ...set({ text: text.merit, style: "italic", size: 18 }, 10, 3),
  ];
};

/** The same pieces in a colour (three parts of PDF's, each from 0 to 1). */
const inked = (pieces: readonly Piece[], colour: string): Piece[] =>
  pieces.map((piece) => ({
    ...piece,
    draw: (pen, top) => {
      pen.inked(colour, () => {
        piece.draw(pen, top);
      });
    },
  }));
