import type { WordDocument } from "../../schemas/papers/word-document.ts";
import type { TableRow, Workbook } from "../../schemas/papers/workbook.ts";

/** Draws a paper: a pure function of its data, the same bytes again. */
export type PaperMaker<Paper> = (paper: Paper) => Promise<Uint8Array>;

/** Makes one file of tables, in which no text is ever a formula. */
export type WorkbookMaker = (workbook: Workbook) => Promise<Uint8Array>;

/** Writes a paper as a `.docx` file that somebody goes on with. */
export type DocumentMaker = (document: WordDocument) => Promise<Uint8Array>;

/** Reads the table of a spreadsheet that somebody sent; `old` is one from before 2007 or with a password. */
export type TableReader = (
  file: Uint8Array,
) => Promise<
  | { readonly outcome: "read"; readonly rows: readonly TableRow[] }
  | { readonly outcome: "old" | "too-large" | "damaged" }
>;
