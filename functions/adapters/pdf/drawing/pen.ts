import type { ArtifactTag, StructureTag } from "../file/tag.ts";
import type { TextLine, MeasuredWord } from "../layout/typeset.ts";
import type { EmbeddedFont } from "./embedded-font.ts";
import type { PageSize } from "./measures.ts";
import type { FontStyle, Typeface } from "./type-face.ts";

/** A rectangle in PDF coordinates, whose origin is the lower left corner of the page. */
export type Rectangle = {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
};

/** The position and structure tag of a signature field. */
export type SignatureField = { readonly area: Rectangle; readonly tag: StructureTag };

/** The resources that all pages share: embedded fonts and reusable drawings. */
export type SharedPdfResources = {
  readonly font: (face: Typeface) => EmbeddedFont;
  /** Returns the name of the form XObject for a key, creating it on first use. Its top edge is at y = 0. */
  readonly drawing: (key: string | object, make: () => Pen) => string;
};

/** Draws on one PDF page. Lengths are in points, measured from the top left corner. */
export type Pen = {
  readonly pageSize: PageSize;
  /** Converts a distance from the top edge to a PDF y coordinate, which is measured from the bottom. */
  readonly toPdfY: (y: number) => number;
  /** The structure tag of each marked-content sequence, indexed by MCID. */
  readonly marks: readonly StructureTag[];
  readonly fields: readonly SignatureField[];
  /** Returns the page's content stream. */
  readonly content: () => string;

  /** Tags everything that `draw` draws. Untagged content is marked as an artifact. */
  readonly withTag: (tag: StructureTag | ArtifactTag, draw: () => void) => void;
  /** Runs `draw` with the origin moved to `top`, so that similar rows produce identical operators and compress well. */
  readonly withOrigin: (top: number, draw: () => void) => void;
  /** Draws reusable content with its top edge at `top`. The content is stored once per key. */
  readonly drawShared: (key: string | object, top: number, draw: (pen: Pen) => void) => void;

  /** Runs `draw` with a fill colour, given as three PDF RGB operands from 0 to 1. */
  readonly withColour: (colour: string, draw: () => void) => void;

  /** Draws a line of words starting at `x`, on the given baseline. */
  readonly drawText: (words: readonly MeasuredWord[], x: number, baseline: number, options?: LineOptions) => void;
  /** Draws a thin black line between two points. */
  readonly drawLine: (x1: number, y1: number, x2: number, y2: number, width?: number) => void;
  /** Draws the borders of a table row, with a vertical line at each edge. */
  readonly drawGrid: (edges: readonly number[], top: number, bottom: number) => void;
  /** Writes raw operators in PDF coordinates, saving and restoring the graphics state. */
  readonly raw: (content: string) => void;
  /**
   * Returns the operators, for use with `raw`, that show one line of text rotated anticlockwise about a point in PDF
   * coordinates.
   */
  readonly rotatedText: (text: string, style: FontStyle, size: number, rotation: Rotation) => string;
  /** Adds a signature field with the given alternative text. */
  readonly addSignatureField: (area: Rectangle, alt: string) => void;
};

/** A point and an angle in radians. */
type Rotation = { readonly x: number; readonly y: number; readonly angle: number };

type LineOptions = {
  /** Extra width added to each space, in points. */
  readonly extraSpacing?: number;
  /** Whether another word follows on the next line. */
  readonly continues?: boolean;
};

/** Returns the extra width per space that justifies a line; 0 for the last line of a paragraph. */
export function computeJustifySpacing(line: TextLine, width: number): number {
  const gaps = line.words.filter(({ spaced }, index) => index > 0 && spaced).length;
  return line.last || gaps === 0 ? 0 : Math.max(0, width - line.width) / gaps;
}

/**
 * Formats a number for a PDF content stream, rounded to two decimals (4 µm in points). Use four decimals for scale
 * factors.
 */
export const formatPdfNumber = (value: number, digits: 2 | 4 = 2): string =>
  String(Math.round(value * 10 ** digits) / 10 ** digits);
