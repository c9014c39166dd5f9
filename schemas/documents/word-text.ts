/** A table cell, and how many columns it spans. */
export type WordCell = { readonly text: string; readonly span: number };

/** A paragraph or a table of an uploaded Word file. */
export type WordBlock =
  | { readonly kind: "paragraph"; readonly text: string; readonly isBold: boolean }
  | { readonly kind: "table"; readonly rows: readonly (readonly WordCell[])[] };

/** The body text of an uploaded Word file, without pictures, headers and footnotes. */
export type WordText = {
  readonly blocks: readonly WordBlock[];
  /** The file has more text than is shown. */
  readonly isTruncated: boolean;
};
