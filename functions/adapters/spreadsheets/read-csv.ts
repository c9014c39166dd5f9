import { CsvError, parse } from "csv-parse/sync";
import type { TableRow } from "../../../schemas/documents/workbook.ts";
import type { InspectionBudget } from "../inspection/inspection-budget.ts";
import { Refusal } from "../inspection/refusal.ts";

const delimiters = [";", ",", "\t"] as const;

/**
 * Reads the non-empty rows of a CSV file in UTF-8 or UTF-16LE (Excel's "Unicode text"), numbered as
 * a spreadsheet numbers them. Throws `Refusal` for another encoding, an unclosed quote, more than
 * `maxRows` rows, or when the time limit has passed.
 */
export const readCsv = (bytes: Buffer, maxRows: number, budget: InspectionBudget): TableRow[] => {
  const text = decodeText(bytes);
  const rows: TableRow[] = [];
  try {
    parse(text, {
      delimiter: detectDelimiter(text),
      record_delimiter: ["\r\n", "\n", "\r"],
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      on_record: (cells, { records, empty_lines: emptyLines }) => {
        budget.spend();
        if (cells.some((cell) => cell !== "")) rows.push({ number: records + emptyLines, cells });
        if (rows.length > maxRows) throw new Refusal("decompression-bomb", "rows");
        return null;
      },
    });
  } catch (error) {
    if (error instanceof CsvError) throw new Refusal("damaged", "csv");
    throw error;
  }
  return rows;
};

/** Picks the delimiter that occurs most often in the first line. */
const detectDelimiter = (text: string): string => {
  const [firstLine = ""] = text.split("\n", 1);
  const count = (delimiter: string): number => firstLine.split(delimiter).length;
  return delimiters.reduce((best, next) => (count(next) > count(best) ? next : best));
};

const decodeText = (bytes: Buffer): string => {
  const isUtf16 = bytes[0] === 0xff && bytes[1] === 0xfe;
  try {
    return new TextDecoder(isUtf16 ? "utf-16le" : "utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new Refusal("damaged", "encoding");
  }
};
