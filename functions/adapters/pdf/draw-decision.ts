import type {
  Appendix,
  Article,
  DecisionPaper,
  PaperAwardee,
} from "../../../schemas/papers/paper.ts";
import { checkMark } from "./check-mark.ts";
import {
  dateInWords,
  endedWith,
  letterhead,
  numberInWords,
  numberLine,
  paperName,
  recipientLines,
  signatureColumn,
} from "./decree-parts.ts";
import { drawPages, flow } from "./draw-pages.ts";
import { fullWidth, mm } from "./measures.ts";
import { type PaperDocument, paperDocument, type Stamps } from "./paper-document.ts";
import { beside, kept, type Piece, space } from "./piece.ts";
import { stampedRoom } from "./stamped-room.ts";
import { table } from "./table.ts";
import type { Tag } from "./tag.ts";
import { paragraph, ruleUnder, type Setting, textBlock } from "./text-block.ts";
import type { Run } from "./typeset.ts";

/** The PDF of a decision: the same bytes for the same paper and stamps, unsigned. */
export const drawDecision = async (
  paper: DecisionPaper,
  stamps: Stamps = {},
): Promise<Uint8Array> => {
  const document = await paperDocument(
    {
      title: titleOf(paper),
      subject: paper.subject,
      author: paper.issuer.join(" "),
      keywords: ["quyết định", "thi đua", "khen thưởng"],
      date: paper.date,
      data: paper,
    },
    stamps,
  );
  const pagesAt = (size: number) =>
    flow([...letterhead(paper), ...decisionBody(paper, size), ...closing(paper, document, size)]);

  // The decree lets the text be 13 or 14: the larger, unless the smaller saves the second page.
  const large = pagesAt(14);
  const small = large.length === 2 ? pagesAt(13) : large;
  drawPages(document, paper.mode, small.length < large.length ? small : large);
  if (paper.appendix) {
    drawPages(document, paper.mode, flow(appendixPieces(paper, paper.appendix)));
  }
  return document.finish();
};

const titleOf = ({ number, code }: DecisionPaper) =>
  number === null
    ? `Dự thảo Quyết định …/${code}`
    : `Quyết định ${numberLine(number, code).replace("Số: ", "số ")}`;

const left = { x: fullWidth.x, width: 74 * mm };
const right = { x: fullWidth.x + 80 * mm, width: fullWidth.width - 80 * mm };

type Closing = Pick<
  DecisionPaper,
  "recipients" | "signature" | "mode" | "issuer" | "verifyUrl" | "audit"
>;

/** Recipients and the check on the left, signature and seal on the right; what is too much for the left goes on below. */
const closing = (paper: Closing, document: PaperDocument, size: number): Piece[] => {
  const room = stampedRoom(paper, document, right);
  const signed = signatureColumn(paper.signature, { box: right, size, room });
  const height = signed.reduce((total, piece) => total + piece.height, 0);

  const items = [...recipientLines(paper.recipients, left), ...checkMark(paper, left)];
  const fitting = countWithin(items, height);
  return [
    { ...beside(signed, items.slice(0, fitting)), gap: 14, keep: true },
    ...kept(items.slice(fitting)),
  ];
};

const countWithin = (pieces: readonly Piece[], room: number): number => {
  let used = 0;
  const over = pieces.findIndex(({ gap = 0, height }) => (used += gap + height) > room);
  return over === -1 ? pieces.length : over;
};

type Body = Pick<DecisionPaper, "subject" | "authority" | "bases" | "articles">;

/** From the name of the paper to its last full stop. */
const decisionBody = (paper: Body, size: number): Piece[] => {
  const centred = (text: string, tag: Tag) =>
    kept(textBlock([{ text, style: "bold", size }], fullWidth, { align: "centre", gap: 12, tag }));

  const articles = paper.articles.flatMap((article, index) =>
    articleRuns(article, index + 1, index === paper.articles.length - 1, size).map((runs) =>
      paragraph(runs),
    ),
  );
  const before = articles.slice(0, -1).flat();
  const last = articles.at(-1) ?? [];

  return [
    ...paperName("QUYẾT ĐỊNH", paper.subject, size),
    ...centred(paper.authority, { role: "P" }),
    ...paper.bases.flatMap((basis, index) => {
      const mark = index === paper.bases.length - 1 ? "." : ";";
      return paragraph([{ text: endedWith(basis, mark), style: "italic", size }]);
    }),
    ...centred("QUYẾT ĐỊNH:", { role: "H2" }),
    ...before,
    // The signature must not stand on a page without any of the text above it.
    ...last.slice(0, -2),
    ...kept(last.slice(-2)),
  ];
};

/** The paragraphs of one `Điều`, its list included, each as the runs of its text. */
const articleRuns = (article: Article, order: number, last: boolean, size: number): Run[][] => {
  const listed = article.awardees ?? [];
  const texts = [
    ...article.paragraphs,
    ...listed.map((awardee, index) =>
      endedWith(`${index + 1}. ${inline(awardee)}`, index === listed.length - 1 ? "." : ";"),
    ),
  ];
  return texts.map((text, index) => {
    const ended = last && index === texts.length - 1 ? endedWith(text, "./.") : text;
    const body: Run = { text: index === 0 ? ` ${ended}` : ended, style: "regular", size };
    return index === 0 ? [{ text: `Điều ${order}.`, style: "bold", size }, body] : [body];
  });
};

const inline = ({ name, kind, place, note }: PaperAwardee) =>
  [name, kind, place, note].filter((part) => part !== undefined).join(", ");

const fields = ["name", "kind", "place", "note"] as const satisfies readonly (keyof PaperAwardee)[];

const usual = {
  name: "Họ và tên / Tên tập thể",
  kind: "Chức vụ",
  place: "Đơn vị, địa phương",
  note: "Ghi chú",
} as const;

const shares = { name: 6, kind: 4, place: 6.5, note: 3.5 } as const;

/** The columns of a list of awardees, and its rows from 01. */
export const appendixTable = ({ columns, rows }: Pick<Appendix, "columns" | "rows">) => {
  const shown = fields.filter(
    (field) => field === "name" || rows.some((row) => row[field] !== undefined),
  );
  return {
    columns: [
      { title: "TT", share: 1.2, align: "centre" } as const,
      ...shown.map((field) => ({ title: columns?.[field] ?? usual[field], share: shares[field] })),
    ],
    rows: rows.map((row, index) => [
      String(index + 1).padStart(2, "0"),
      ...shown.map((field) => row[field] ?? ""),
    ]),
  };
};

type Head = Pick<DecisionPaper, "number" | "code" | "date">;

/** The words that tie a list to its decision. */
export const belongsTo = (
  { number, code, date }: Head,
  { decidedBy }: Pick<Appendix, "decidedBy">,
): string =>
  `Kèm theo Quyết định số ${numberInWords(number)}/${code} ${dateInWords(date)} của ${decidedBy}`;

/** The list of awardees with its heading, which names the decision it belongs to. */
const appendixPieces = (paper: Head, appendix: Appendix): Piece[] => {
  const heading: Tag = { role: "H1" };
  const centred = (text: string, style: "bold" | "italic", setting: Setting) =>
    textBlock([{ text, style, size: 14 }], fullWidth, { align: "centre", ...setting });
  const of = `(${belongsTo(paper, appendix)})`;
  const { columns, rows } = appendixTable(appendix);

  return [
    ...kept([
      ...centred("Phụ lục", "bold", { tag: heading, goesOn: true }),
      ...centred(appendix.title.toLocaleUpperCase("vi"), "bold", { tag: heading }),
      ...centred(of, "italic", { gap: 2 }),
      ruleUnder([{ text: of, style: "italic", size: 14 }], 0.4, fullWidth),
      space(8),
    ]),
    ...table(columns, rows, fullWidth, 13),
  ];
};
