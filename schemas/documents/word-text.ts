/** A format that can change what a text means. `white` is white text with no known background. */
export type WordFormat = "bold" | "italic" | "underlined" | "highlighted" | "struck" | "raised" | "lowered" | "white";

/** Something that only the original shows at this place. */
export type WordOmission =
  | "picture"
  | "chart"
  | "shape"
  | "textBox"
  | "alignment"
  | "equation"
  | "symbol"
  | "number"
  | "field"
  | "comment"
  | "other";

export type WordSpan =
  | { readonly kind: "text"; readonly text: string; readonly formats: readonly WordFormat[] }
  | { readonly kind: "omission"; readonly omitted: WordOmission };

export type WordCell = {
  readonly blocks: readonly WordBlock[];
  readonly columnSpan: number;
  readonly rowSpan: number;
  /** A shade may choose an answer. */
  readonly isShaded: boolean;
};

/** Text that Word places outside the flow of the body. */
export type WordAside = "header" | "footer" | "textBox" | "notes";

export type WordBlock =
  | { readonly kind: "paragraph"; readonly spans: readonly WordSpan[]; readonly listLevel: number }
  | { readonly kind: "table"; readonly rows: readonly (readonly WordCell[])[] }
  | { readonly kind: "aside"; readonly aside: WordAside; readonly blocks: readonly WordBlock[] };

/** What an uploaded Word file shows, in reading order. */
export type WordText = {
  readonly blocks: readonly WordBlock[];
  /** The file has more text than is shown. */
  readonly isTruncated: boolean;
  /** The blocks read as if every change were accepted. */
  readonly hasTrackedChanges: boolean;
};
