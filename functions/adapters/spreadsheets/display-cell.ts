import { format, isDateFormat, isValidFormat } from "numfmt";
import type { TableCell } from "#schemas/documents/table.ts";
import { LocalDate } from "#schemas/primitives.ts";

/** Turns a stored value into the cell that Excel displays. */
export type CellFormatter = (value: number | string) => TableCell;

/** The formats that a workbook names only by id (ECMA-376, 18.8.30), with the day first. */
const builtInFormats: Readonly<Record<string, string>> = {
  1: "0",
  2: "0.00",
  3: "#,##0",
  4: "#,##0.00",
  9: "0%",
  10: "0.00%",
  11: "0.00E+00",
  12: "# ?/?",
  13: "# ??/??",
  14: "dd/mm/yyyy",
  15: "d-mmm-yy",
  16: "d-mmm",
  17: "mmm-yy",
  18: "h:mm AM/PM",
  19: "h:mm:ss AM/PM",
  20: "h:mm",
  21: "h:mm:ss",
  22: "dd/mm/yyyy h:mm",
  37: "#,##0;(#,##0)",
  38: "#,##0;(#,##0)",
  39: "#,##0.00;(#,##0.00)",
  40: "#,##0.00;(#,##0.00)",
  41: '#,##0;(#,##0);"-"',
  42: '#,##0 "₫";(#,##0 "₫");"-"',
  43: '#,##0.00;(#,##0.00);"-"',
  44: '#,##0.00 "₫";(#,##0.00 "₫");"-"',
  45: "mm:ss",
  46: "[h]:mm:ss",
  47: "mm:ss.0",
  48: "##0.0E+0",
};

const maxFormatChars = 255;
const daysBefore1970 = 25_569;
const daysFrom1900To1904 = 1_462;
/** The serial number of 31/12/9999. */
const lastSerialDay = 2_958_465;

/** What Excel shows for a value that its format cannot display. */
const overflow = "########";

/** Creates the formatter of a number format, with Vietnamese separators: `1.234,5`. */
export function createCellFormatter(id: string, customCode: string | undefined, uses1904Dates: boolean): CellFormatter {
  const code = customCode ?? builtInFormats[id] ?? "General";
  if (/^(?:general|@|)$/iu.test(code) || code.length > maxFormatChars || !isValidFormat(code)) return (value) => value;
  const isDate = isDateFormat(code);
  // A format's fourth section applies to text, so ";;;" hides it.
  const formatsText = code.includes("@") || code.split(";").length > 3;
  // In Excel a currency's locale, as in [$$-409], does not change the separators.
  const pattern = isDate ? code : code.replaceAll(/\[\$([^\]-]*)-[^\]]*\]/gu, '"$1"');
  const display = (value: number | string): string => format(pattern, value, { locale: "vi", throws: false }).trim();
  return (value) => {
    if (typeof value === "string") return formatsText ? display(value) : value;
    if (!isDate) return display(value);
    const serial = value + (uses1904Dates ? daysFrom1900To1904 : 0);
    if (serial < 0 || serial > lastSerialDay) return overflow;
    const day = new Date((Math.floor(serial) - daysBefore1970) * 86_400_000).toISOString();
    return { kind: "date", text: display(serial), day: LocalDate.parse(day.slice(0, 10)) };
  };
}

/** Converts an ISO date, which strict workbooks store, to a serial number. */
export const toSerialDay = (isoDate: string, uses1904Dates: boolean): number =>
  Date.parse(isoDate.replace(/(T[\d:.]+)$/u, "$1Z")) / 86_400_000 +
  daysBefore1970 -
  (uses1904Dates ? daysFrom1900To1904 : 0);
