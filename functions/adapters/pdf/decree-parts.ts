import type { DecisionDocument, SignatureBlock } from "#schemas/documents/document.ts";
import { nationalHeading } from "#schemas/documents/national-heading.ts";
import { formatDocumentDate, formatNumberLine, punctuateList } from "#schemas/rules/paper-wording.rules.ts";
import { type HorizontalSpan, fullWidth, fontSizes } from "./drawing/measures.ts";
import type { StructureTag } from "./file/tag.ts";
import { sideBySide, keepWithNext, type LayoutBlock } from "./layout/layout-block.ts";
import { layoutUnderline, layoutText } from "./layout/text-block.ts";
import type { TextRun } from "./layout/typeset.ts";

const left: HorizontalSpan = { x: fullWidth.x, width: 182 };
const right: HorizontalSpan = { x: fullWidth.x + 182, width: fullWidth.width - 182 };

type LetterheadData = Pick<DecisionDocument, "parent" | "issuer" | "number" | "date"> & {
  /** Absent in minutes, whose form has no line for the place and date. */
  readonly place?: string;
  readonly code?: string | undefined;
};

/**
 * Lays out the official letterhead: issuer and document number on the left; state name, motto, place and date on the
 * right.
 */
export function layoutLetterhead(head: LetterheadData): LayoutBlock[] {
  const line = (text: string, style: TextRun["style"], size: number, box: HorizontalSpan) =>
    layoutText([{ text, style, size }], box, { align: "centre" });
  const issuer = [
    ...(head.parent ?? []).flatMap((text) => line(text, "regular", fontSizes.head, left)),
    ...head.issuer.flatMap((text) => line(text, "bold", fontSizes.head, left)),
  ];
  const last = { text: head.issuer.at(-1) ?? "", style: "bold", size: fontSizes.head } as const;
  const motto = { text: nationalHeading.motto, style: "bold", size: fontSizes.motto } as const;
  const dateLine =
    head.place === undefined
      ? []
      : line(`${head.place}, ${formatDocumentDate(head.date)}`, "italic", fontSizes.motto, right);

  return keepWithNext([
    sideBySide(
      [...issuer, layoutUnderline([last], 0.42, left)],
      [
        ...line(nationalHeading.name, "bold", fontSizes.head, right),
        ...line(motto.text, motto.style, motto.size, right),
        layoutUnderline([motto], 1, right),
      ],
    ),
    {
      ...sideBySide(
        head.code === undefined
          ? []
          : line(formatNumberLine(head.number, head.code), "regular", fontSizes.number, left),
        dateLine,
      ),
      gap: 4,
    },
  ]);
}

/** Lays out the document type in capitals, its subject, and a short rule below. */
export function layoutTitle(kind: string, subject: string, size: number, gap = 16): LayoutBlock[] {
  const runs = (text: string): TextRun[] => [{ text, style: "bold", size }];
  const tag: StructureTag = { role: "H1" };
  return keepWithNext([
    ...layoutText(runs(kind), fullWidth, { align: "centre", gap, tag, tagContinues: true }),
    ...layoutText(runs(subject), fullWidth, { align: "centre", tag }),
    layoutUnderline(runs(subject), 0.4, fullWidth),
  ]);
}

/** Lays out the recipient list (`Nơi nhận:`), each line with a leading hyphen and closing punctuation. */
export function layoutRecipients(recipients: readonly string[], box: HorizontalSpan): LayoutBlock[] {
  const list: StructureTag = { role: "L" };
  return [
    ...layoutText([{ text: "Nơi nhận:", style: "boldItalic", size: 12 }], box),
    ...punctuateList(recipients).flatMap((text) => {
      const tag: StructureTag = { role: "LBody", parent: { role: "LI", parent: list } };
      return layoutText([{ text: `- ${text}`, style: "regular", size: 11 }], box, { tag });
    }),
  ];
}

type Column = {
  readonly box: HorizontalSpan;
  readonly size: number;
  readonly signatureSpace: LayoutBlock;
};

/** Lays out the signer's title, the space for the signature, and the name, centred in a column. */
export function layoutSignatureColumn(
  { above, instead, title, name }: SignatureBlock,
  { box, size, signatureSpace }: Column,
): LayoutBlock[] {
  const line = (text: string) => layoutText([{ text, style: "bold", size }], box, { align: "centre" });
  const before = [above, instead].filter((text) => text !== undefined);
  return [...before.flatMap(line), ...line(title), signatureSpace, ...line(name)];
}
