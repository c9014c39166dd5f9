import type { WordDocument } from "../../schemas/documents/word-document.ts";
import type { TableRow, Workbook } from "../../schemas/documents/workbook.ts";

/** Renders a document as a PDF. Deterministic: the same data gives the same bytes. */
export type PdfRenderer<Content> = (content: Content) => Promise<Uint8Array>;

/** Renders an `.xlsx` workbook. Text is never written as a formula. */
export type WorkbookRenderer = (workbook: Workbook) => Promise<Uint8Array>;

/** Renders a document as an editable `.docx` file. */
export type DocxRenderer = (document: WordDocument) => Promise<Uint8Array>;

/**
 * Parses an uploaded spreadsheet into rows. The outcome `old` means a pre-2007 or
 * password-protected file.
 */
export type SpreadsheetReader = (
  file: Uint8Array,
) => Promise<
  | { readonly outcome: "read"; readonly rows: readonly TableRow[] }
  | { readonly outcome: "old" | "too-large" | "damaged" }
>;
