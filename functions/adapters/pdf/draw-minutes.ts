import type { MinutesPaper, MinutesRound } from "../../../schemas/papers/paper.ts";
import { checkMark } from "./check-mark.ts";
import {
  endedWith,
  letterhead,
  numberLine,
  paperName,
  recipientLines,
  signatureColumn,
} from "./decree-parts.ts";
import { drawPages, flow } from "./draw-pages.ts";
import { fullWidth, mm } from "./measures.ts";
import { memberTable, nomineeTable, rankingTable } from "./minutes-tables.ts";
import { paperDocument } from "./paper-document.ts";
import { beside, kept, type Piece, space, stack } from "./piece.ts";
import { paragraph, textBlock } from "./text-block.ts";
import type { Run } from "./typeset.ts";

/** The PDF of a session's minutes, to be signed by secretary and chair: the same bytes for the same paper. */
export const drawMinutes = async (paper: MinutesPaper): Promise<Uint8Array> => {
  const document = await paperDocument({
    title: `Biên bản ${numberLine(paper.number, paper.code).replace("Số: ", "số ")}`,
    subject: paper.subject,
    author: paper.issuer.join(" "),
    keywords: ["biên bản", "bình xét", "suy tôn", "thi đua", "khen thưởng"],
    date: paper.date,
    data: paper,
  });
  const size = 13;
  const pieces = [...letterhead(paper), ...minutesBody(paper, size), ...ending(paper, size)];
  drawPages(document, paper.mode, flow(pieces));
  return document.finish();
};

/** Two signatures side by side, the members' beneath, then the recipients and what the paper is checked by. */
const ending = (paper: MinutesPaper, size: number): Piece[] => {
  const half = fullWidth.width / 2;
  const [left = [], right = []] = paper.signatures.map((block, index) =>
    signatureColumn(block, {
      box: { x: fullWidth.x + index * half, width: half },
      size,
      room: space(27 * mm),
    }),
  );
  return [
    // Members may sign on the next page: together they are half a page high.
    { ...beside(left, right), gap: 14, keep: paper.coSigners === undefined },
    ...kept(coSigners(paper, size)),
    { ...space(10), keep: true },
    ...kept([
      ...recipientLines(paper.recipients, { x: fullWidth.x, width: half }),
      ...checkMark(paper, fullWidth),
    ]),
  ];
};

/** The members who sign beneath secretary and chair: three in a row, each with room over the name. */
const coSigners = (
  { coSigners: members = [] }: Pick<MinutesPaper, "coSigners">,
  size: number,
): Piece[] => {
  if (members.length === 0) return [];
  const rows = Array.from({ length: Math.ceil(members.length / 3) }, (_, row) =>
    members.slice(row * 3, row * 3 + 3),
  );
  const width = fullWidth.width / 3;
  return [
    ...kept(
      textBlock([{ text: "CÁC THÀNH VIÊN", style: "bold", size }], fullWidth, {
        align: "centre",
        gap: 14,
      }),
    ),
    ...rows.map((row) => {
      const indent = ((3 - row.length) * width) / 2;
      const columns = row.map(({ name, unit }, index) => {
        const box = { x: fullWidth.x + indent + index * width + 4, width: width - 8 };
        return [
          space(20 * mm),
          ...textBlock([{ text: name, style: "bold", size }], box, { align: "centre" }),
          ...(unit === undefined
            ? []
            : textBlock([{ text: unit, style: "regular", size: 11 }], box, { align: "centre" })),
        ];
      });
      return columns.reduce<Piece>((all, column) => beside([all], [stack(column)]), space(0));
    }),
  ];
};

/** From the name of the minutes to their last full stop. */
const minutesBody = (paper: MinutesPaper, size: number): Piece[] => {
  const set = settingOf(size);
  const { agenda = [], note = [] } = paper;
  const deals = agenda.length > 0 || note.length > 0;
  const numbered = headings(deals);
  return [
    ...paperName("BIÊN BẢN", paper.subject, size),
    space(6),
    ...set.prose(
      paper.bases.map((basis, index) =>
        endedWith(basis, index === paper.bases.length - 1 ? "." : ";"),
      ),
      "italic",
    ),
    ...set.prose(paper.opening),
    ...set.heading(numbered("THÀNH PHẦN")),
    ...set.prose(paper.officers),
    ...keptLast(set.prose(paper.attendance)),
    ...set.framed(memberTable(paper)),
    ...(deals ? set.heading(numbered("NỘI DUNG")) : []),
    ...set.prose(agenda.map((line, index) => `${index + 1}. ${line}`)),
    ...set.prose(note.length === 0 ? [] : ["Ghi chú chuẩn bị gửi các thành viên:", ...note]),
    ...set.heading(numbered("KẾT QUẢ BỎ PHIẾU")),
    ...minutesVote(paper, set),
    ...set.heading(numbered("KẾT LUẬN")),
    ...ended(set.prose([...paper.result, ...paper.closing].map(lastMarked))),
  ];
};

const settingOf = (size: number): MinutesSetting => ({
  heading: (text) => kept(paragraph([{ text, style: "bold", size }], { role: "H2" })),
  prose: (texts, style = "regular") =>
    texts.flatMap((text) => {
      const lines = paragraph([{ text, style, size }]);
      return text.endsWith(":") ? kept(lines) : lines;
    }),
  framed: (rows) => {
    // No row stands alone on a page of its own, and a short table stays whole.
    const whole = rows.length <= 5 ? 0 : rows.length - 2;
    return [
      { ...space(6), keep: true },
      ...rows.slice(0, whole),
      ...kept(rows.slice(whole, -1)),
      ...rows.slice(-1),
      space(6),
    ];
  },
});

/** Gives each title the next Roman number. */
const headings = (deals: boolean) => {
  const numbers = deals ? ["I", "II", "III", "IV"] : ["I", "II", "III"];
  return (title: string): string => `${numbers.shift() ?? ""}. ${title}`;
};

const lastMarked = (text: string, index: number, all: readonly string[]) =>
  index === all.length - 1 ? endedWith(text, "./.") : text;

/** The last two lines stay with the signatures. */
const ended = (pieces: readonly Piece[]) => [...pieces.slice(0, -2), ...kept(pieces.slice(-2))];

/** What leads to a table stays with its head. */
const keptLast = (pieces: readonly Piece[]) => [...pieces.slice(0, -1), ...kept(pieces.slice(-1))];

/** How the parts of the minutes are set: under which heading, and as which kind of text. */
type MinutesSetting = {
  readonly heading: (text: string) => Piece[];
  readonly prose: (texts: readonly string[], style?: Run["style"]) => Piece[];
  /** A table with air around it. */
  readonly framed: (rows: readonly Piece[]) => Piece[];
};

/** The rule, every count with its numbers and ranks, the chair's word after a tie, and why some go back. */
const minutesVote = (paper: MinutesPaper, set: MinutesSetting): Piece[] => {
  const { threshold, rounds, chairDecision, unanimous, returned } = paper;
  return [
    ...set.prose(threshold),
    ...rounds.flatMap((round) => countOf(round, set)),
    ...(chairDecision
      ? [...kept(set.prose(["Quyết định của chủ tọa"], "bold")), ...set.prose(chairDecision)]
      : []),
    ...set.prose(unanimous === undefined ? [] : [unanimous]),
    ...(returned
      ? kept(set.prose(["Lý do trả lại hồ sơ (phiếu kín, không ghi người nêu)"], "bold"))
      : []),
    ...(returned ?? []).flatMap(({ name, reasons }) => [
      ...set.prose([`${name}:`, ...reasons.map((reason) => `- ${reason}`)]),
    ]),
  ];
};

const countOf = ({ title, turnout, lists, ranking }: MinutesRound, set: MinutesSetting) => [
  ...(title === undefined ? [] : kept(set.prose([title], "bold"))),
  ...set.prose(turnout),
  ...lists.flatMap(({ award, nominees }) => [
    ...kept(set.prose([`Hình thức khen thưởng: ${award}.`])),
    ...set.framed(nomineeTable(nominees)),
  ]),
  ...(ranking ? [...kept(set.prose([ranking.lead])), ...set.framed(rankingTable(ranking))] : []),
];
