import type { SpreadsheetReader, TableSearch } from "#functions/ports/documents.ts";
import { InvalidFile } from "../inspection/invalid-file.ts";
import { readCsv } from "./read-csv.ts";
import { readWorkbook } from "./read-workbook.ts";
import { createTableBudget, LongCell, maxTableRows, TooManyComments } from "./table-limits.ts";

/** The OLE signature of pre-2007 and encrypted spreadsheets. */
const oleSignature = Buffer.from("d0cf11e0a1b11ae1", "hex");
const encryptedStreamName = Buffer.from("EncryptedPackage", "utf16le");

const anyTable: TableSearch = { score: () => 1, helpSheets: [], maxRows: maxTableRows };

/**
 * Reads a table from a CSV or `.xlsx` file, whatever its name. Formulas, macros and other content are never evaluated.
 * Empty rows are skipped without using memory.
 */
export const readSpreadsheet: SpreadsheetReader = async (file, search = anyTable) => {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.length);
  if (bytes.subarray(0, oleSignature.length).equals(oleSignature))
    return { outcome: bytes.includes(encryptedStreamName) ? "password" : "old" };
  const budget = createTableBudget(search.maxRows);
  try {
    if (bytes.toString("latin1", 0, 2) === "PK") return await readWorkbook(bytes, search, budget);
    const table = readCsv(bytes, search, budget);
    return "outcome" in table ? table : { outcome: "read", ...table, name: "", hiddenSheets: [], otherSheets: [] };
  } catch (error) {
    if (error instanceof LongCell) return { outcome: "long-cell", row: error.row };
    if (error instanceof TooManyComments) return { outcome: "comments" };
    if (!(error instanceof InvalidFile)) throw error;
    if (error.reason === "encrypted") return { outcome: "password" };
    if (error.reason === "interrupted") return { outcome: "interrupted" };
    const large = error.reason === "decompression-bomb" || error.reason === "timed-out";
    return { outcome: large ? "too-large" : "damaged" };
  }
};
