import type { PrintedCertificates } from "#schemas/documents/certificate-document.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import type { SubmissionDocument } from "#schemas/documents/submission-document.ts";
import type { NamedTable, Table, UnreadableFile } from "#schemas/documents/table.ts";
import type { WordDocument } from "#schemas/documents/word-document.ts";
import type { Workbook } from "#schemas/documents/workbook.ts";

/** Renders a document as a PDF. Deterministic: the same data gives the same bytes. */
export type PdfRenderer<Content> = (content: Content) => Promise<Uint8Array>;

export type DrawnContent = DecisionDocument | PrintedCertificates | SubmissionDocument;

/** Reads the content that a PDF was drawn from. It is not validated, so check the file's hash first. */
export type DrawnContentReader = (pdf: Uint8Array) => DrawnContent | undefined;

/** Renders an `.xlsx` workbook. Text is never written as a formula. */
export type WorkbookRenderer = (workbook: Workbook) => Promise<Uint8Array>;

/** Packs files into a ZIP archive. A `/` in a name makes a folder. */
export type ArchivePacker = (
  files: readonly { readonly name: string; readonly bytes: Uint8Array }[],
) => Promise<Uint8Array>;

export type DocxRenderer = (document: WordDocument) => Promise<Uint8Array>;

/** Tells the reader which table is wanted, so that it can choose the sheet or the CSV separator. */
export type TableSearch = {
  /** Rates a candidate from 0 to 1. The first that gets 1 is taken. */
  readonly score: (table: Table) => number;
  /** Names of sheets that hold only examples. */
  readonly helpSheets: readonly string[];
  /** Reading stops above this many visible rows. */
  readonly maxRows: number;
  /** Also returns `sheets`, for a kind of table that may continue on other sheets. */
  readonly readsAllSheets?: boolean;
  /** Also returns the comments on cells, as `readsAllSheets` does. */
  readonly readsComments?: boolean;
};

/** The table of an uploaded file, with the names of the sheets that were not read. */
export type UploadedTable = NamedTable & {
  readonly outcome: "read";
  readonly hiddenSheets: readonly string[];
  readonly otherSheets: readonly string[];
  /** With `readsAllSheets`, a workbook's visible sheets that have cells, in their order. */
  readonly sheets?: readonly NamedTable[];
};

/** Parses an uploaded spreadsheet or CSV file. */
export type SpreadsheetReader = (file: Uint8Array, search?: TableSearch) => Promise<UploadedTable | UnreadableFile>;
