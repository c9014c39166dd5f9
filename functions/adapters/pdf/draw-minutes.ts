import type { MinutesDocument, MinutesRound } from "#schemas/documents/minutes-document.ts";
import { closeBody, formatNumberLine, punctuateList } from "#schemas/rules/paper-wording.rules.ts";
import { layoutLetterhead, layoutTitle, layoutRecipients, layoutSignatureColumn } from "./decree-parts.ts";
import { fullWidth, mm } from "./drawing/measures.ts";
import { createPdfBuilder } from "./file/pdf-builder.ts";
import { drawPages, paginate, signedByHand } from "./layout/draw-pages.ts";
import { sideBySide, keepWithNext, type LayoutBlock, spacer, stackBlocks } from "./layout/layout-block.ts";
import { layoutParagraph, layoutText } from "./layout/text-block.ts";
import type { TextRun } from "./layout/typeset.ts";
import { layoutMemberTable, layoutNomineeTable } from "./minutes-tables.ts";
import { layoutVerificationBlock } from "./verification-block.ts";

/** Renders a session's minutes as a PDF, to be signed by the secretary and chair. The output is deterministic. */
export async function drawMinutes(content: MinutesDocument): Promise<Uint8Array> {
  const document = await createPdfBuilder({
    title: `Biên bản ${formatNumberLine(content.number, content.code).replace("Số: ", "số ")}`,
    subject: content.subject,
    author: content.issuer.join(" "),
    keywords: ["biên bản", "bình xét", "suy tôn", "thi đua", "khen thưởng"],
    date: content.date,
    data: content,
  });
  const size = 13;
  const blocks = [...layoutLetterhead(content), ...layoutBody(content, size), ...layoutClosing(content, size)];
  drawPages(document, signedByHand.mode, paginate(blocks));
  return document.finish();
}

/** Lays out the two main signatures side by side, then the members' signatures, the recipients and the QR code. */
function layoutClosing(content: MinutesDocument, size: number): LayoutBlock[] {
  const half = fullWidth.width / 2;
  const [left = [], right = []] = content.signatures.map((block, index) =>
    layoutSignatureColumn(block, {
      box: { x: fullWidth.x + index * half, width: half },
      size,
      signatureSpace: spacer(27 * mm),
    }),
  );
  return [
    { ...sideBySide(left, right), gap: 14, keep: true },
    ...keepWithNext(layoutCoSigners(content, size)),
    { ...spacer(10), keep: true },
    ...keepWithNext([
      ...layoutRecipients(content.recipients, { x: fullWidth.x, width: half }),
      ...layoutVerificationBlock(content, fullWidth),
    ]),
  ];
}

/** Lays out the members' signatures, three per row, each with space above the name. */
function layoutCoSigners({ coSigners: members = [] }: Pick<MinutesDocument, "coSigners">, size: number): LayoutBlock[] {
  if (members.length === 0) return [];
  const rows = Array.from({ length: Math.ceil(members.length / 3) }, (_, row) => members.slice(row * 3, row * 3 + 3));
  const width = fullWidth.width / 3;
  return [
    ...keepWithNext(
      layoutText([{ text: "CÁC THÀNH VIÊN", style: "bold", size }], fullWidth, {
        align: "centre",
        gap: 14,
      }),
    ),
    ...rows.map((row) => {
      const indent = ((3 - row.length) * width) / 2;
      const columns = row.map(({ name, unit }, index) => {
        const box = { x: fullWidth.x + indent + index * width + 4, width: width - 8 };
        return [
          spacer(20 * mm),
          ...layoutText([{ text: name, style: "bold", size }], box, { align: "centre" }),
          ...(unit === undefined
            ? []
            : layoutText([{ text: unit, style: "regular", size: 11 }], box, { align: "centre" })),
        ];
      });
      return columns.reduce<LayoutBlock>((all, column) => sideBySide([all], [stackBlocks(column)]), spacer(0));
    }),
  ];
}

/** Lays out the minutes from their title to the end of the conclusion. */
function layoutBody(content: MinutesDocument, size: number): LayoutBlock[] {
  const layout = createLayout(size);
  const { agenda = [] } = content;
  const hasAgenda = agenda.length > 0;
  const numbered = createHeadingNumberer(hasAgenda);
  return [
    ...layoutTitle("BIÊN BẢN", content.subject, size),
    spacer(6),
    ...layout.prose(punctuateList(content.bases), "italic"),
    ...layout.prose(content.opening),
    ...layout.heading(numbered("THÀNH PHẦN")),
    ...layout.prose(content.officers),
    ...keepLastLines(layout.prose(content.attendance), 1),
    ...layout.spacedTable(layoutMemberTable(content)),
    ...(hasAgenda ? layout.heading(numbered("NỘI DUNG")) : []),
    ...layout.prose(agenda.map((line, index) => `${index + 1}. ${line}`)),
    ...layout.heading(numbered("KẾT QUẢ BỎ PHIẾU")),
    ...layoutVote(content, layout),
    ...layout.heading(numbered("KẾT LUẬN")),
    ...keepLastLines(layout.prose(content.result), 2),
    ...keepWithNext(layout.prose(closeBody(content.closing))),
  ];
}

const createLayout = (size: number): MinutesLayout => ({
  heading: (text) => keepWithNext(layoutParagraph([{ text, style: "bold", size }], { tag: { role: "H2" } })),
  prose: (texts, style = "regular") =>
    texts.flatMap((text) => {
      const lines = layoutParagraph([{ text, style, size }]);
      return text.endsWith(":") ? keepWithNext(lines) : lines;
    }),
  spacedTable: (rows) => {
    // Never leave a single row on its own page, and never split a short table.
    const breakableRows = rows.length <= 5 ? 0 : rows.length - 2;
    return [
      { ...spacer(6), keep: true },
      ...rows.slice(0, breakableRows),
      ...keepWithNext(rows.slice(breakableRows, -1)),
      ...rows.slice(-1),
      spacer(6),
    ];
  },
});

/** Creates a function that prefixes each heading with the next Roman numeral. */
function createHeadingNumberer(hasAgenda: boolean) {
  const numbers = hasAgenda ? ["I", "II", "III", "IV"] : ["I", "II", "III"];
  return (title: string): string => `${numbers.shift() ?? ""}. ${title}`;
}

/** Keeps the end of a text on the page of what follows: a table, or the signatures. */
const keepLastLines = (blocks: readonly LayoutBlock[], count: number) => [
  ...blocks.slice(0, -count),
  ...keepWithNext(blocks.slice(-count)),
];

/** Layout helpers for the headings, paragraphs and tables of the minutes. */
type MinutesLayout = {
  readonly heading: (text: string) => LayoutBlock[];
  readonly prose: (texts: readonly string[], style?: TextRun["style"]) => LayoutBlock[];
  /** Adds spacing around a table's rows. */
  readonly spacedTable: (rows: readonly LayoutBlock[]) => LayoutBlock[];
};

/**
 * Lays out the voting rule, each round's counts and ranking, the chair's tie-break, and the reasons for returned
 * dossiers.
 */
function layoutVote(content: MinutesDocument, layout: MinutesLayout): LayoutBlock[] {
  const { threshold, rounds, chairDecision, unanimous, returned } = content;
  return [
    ...layout.prose(threshold),
    ...rounds.flatMap((round) => layoutRound(round, layout)),
    ...(chairDecision
      ? [
          ...keepWithNext(layout.prose([content.tieHeading ?? "Quyết định của chủ tọa"], "bold")),
          ...layout.prose(chairDecision),
        ]
      : []),
    ...layout.prose(unanimous === undefined ? [] : [unanimous]),
    ...(returned ? keepWithNext(layout.prose(["Lý do trả lại hồ sơ (phiếu kín, không ghi người nêu)"], "bold")) : []),
    ...(returned ?? []).flatMap(({ name, reasons }) => [
      ...layout.prose([`${name}:`, ...reasons.map((reason) => `- ${reason}`)]),
    ]),
  ];
}

const layoutRound = ({ title, turnout, lists, ranking }: MinutesRound, layout: MinutesLayout) => [
  ...(title === undefined ? [] : keepWithNext(layout.prose([title], "bold"))),
  ...layout.prose(turnout),
  ...lists.flatMap(({ award, nominees }) => [
    ...keepWithNext(layout.prose([`Hình thức khen thưởng: ${award}.`])),
    ...layout.spacedTable(layoutNomineeTable(nominees)),
  ]),
  ...layout.prose(ranking === undefined ? [] : [ranking]),
];
