import type { DecisionPaper, SignatureBlock } from "../../../schemas/papers/paper.ts";
import { type Box, fullWidth, sizes } from "./measures.ts";
import { beside, kept, type Piece } from "./piece.ts";
import type { Tag } from "./tag.ts";
import { ruleUnder, textBlock } from "./text-block.ts";
import type { Run } from "./typeset.ts";

const left: Box = { x: fullWidth.x, width: 182 };
const right: Box = { x: fullWidth.x + 182, width: fullWidth.width - 182 };

type Head = Pick<DecisionPaper, "parent" | "issuer" | "number" | "place" | "date"> & {
  readonly code?: string | undefined;
};

/** The two blocks over every paper: who issues it and its number; the state, its motto, place and date. */
export const letterhead = (head: Head): Piece[] => {
  const line = (text: string, style: Run["style"], size: number, box: Box) =>
    textBlock([{ text, style, size }], box, { align: "centre" });
  const issuer = [
    ...(head.parent ?? []).flatMap((text) => line(text, "regular", sizes.head, left)),
    ...head.issuer.flatMap((text) => line(text, "bold", sizes.head, left)),
  ];
  const last = { text: head.issuer.at(-1) ?? "", style: "bold", size: sizes.head } as const;
  const motto = { text: nation.motto, style: "bold", size: sizes.motto } as const;
  const date = `${head.place}, ${dateInWords(head.date)}`;

  return kept([
    beside(
      [...issuer, ruleUnder([last], 0.42, left)],
      [
        ...line(nation.name, "bold", sizes.head, right),
        ...line(motto.text, motto.style, motto.size, right),
        ruleUnder([motto], 1, right),
      ],
    ),
    {
      ...beside(
        head.code === undefined
          ? []
          : line(numberLine(head.number, head.code), "regular", sizes.number, left),
        line(date, "italic", sizes.motto, right),
      ),
      gap: 4,
    },
  ]);
};

/** The kind of paper in capitals, what it is about, and the short rule under that. */
export const paperName = (kind: string, subject: string, size: number): Piece[] => {
  const runs = (text: string): Run[] => [{ text, style: "bold", size }];
  const tag: Tag = { role: "H1" };
  return kept([
    ...textBlock(runs(kind), fullWidth, { align: "centre", gap: 16, tag, goesOn: true }),
    ...textBlock(runs(subject), fullWidth, { align: "centre", tag }),
    ruleUnder(runs(subject), 0.4, fullWidth),
  ]);
};

/** `Nơi nhận:` and its lines, each with its hyphen and mark. */
export const recipientLines = (recipients: readonly string[], box: Box): Piece[] => {
  const list: Tag = { role: "L" };
  return [
    ...textBlock([{ text: "Nơi nhận:", style: "boldItalic", size: 12 }], box),
    ...recipients.flatMap((text, index) => {
      const mark = index === recipients.length - 1 ? "." : ";";
      const tag: Tag = { role: "LBody", within: { role: "LI", within: list } };
      const line = `- ${endedWith(text, mark)}`;
      return textBlock([{ text: line, style: "regular", size: 11 }], box, { tag });
    }),
  ];
};

type Column = { readonly box: Box; readonly size: number; readonly room: Piece };

/** Title, room for the signature, name: all centred in a column. */
export const signatureColumn = (
  { above, instead, title, name }: SignatureBlock,
  { box, size, room }: Column,
): Piece[] => {
  const line = (text: string) =>
    textBlock([{ text, style: "bold", size }], box, { align: "centre" });
  const before = [above, instead].filter((text) => text !== undefined);
  return [...before.flatMap(line), ...line(title), room, ...line(name)];
};

/** The state and its motto, as they stand over every paper. */
export const nation = {
  name: "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM",
  motto: "Độc lập - Tự do - Hạnh phúc",
} as const;

/** `Số: 05/QĐ-LMHTXVN`. */
export const numberLine = (number: number | null, code: string): string =>
  `Số: ${numberInWords(number)}/${code}`;

/** A number as a paper prints it: `05`, `178`; a gap to fill in while there is none. */
export const numberInWords = (number: number | null): string =>
  number === null ? "\u00a0".repeat(8) : String(number).padStart(2, "0");

/** `ngày 08 tháng 5 năm 2019`: days below 10 are padded, but of the months only the first two. */
export const dateInWords = (date: string | null): string => {
  if (date === null) return "ngày ….. tháng ….. năm 20…..";
  const [year = "", month = "", day = ""] = date.split("-");
  const months = Number(month) <= 2 ? month : String(Number(month));
  return `ngày ${day} tháng ${months} năm ${year}`;
};

/** A line of a list with the mark it must end with, whatever it ended with before. */
export const endedWith = (text: string, mark: ";" | "." | "./."): string =>
  `${text.replace(/[\s.;,/]+$/u, "")}${mark}`;
