import type { Sheet, SheetCell, SheetDay, Workbook } from "../../../schemas/papers/workbook.ts";
import { guarded } from "../../platform/pure/csv.ts";
import {
  escaped,
  relations,
  relationships,
  typesOf,
  withoutControls,
  xmlHead,
} from "../office/office-parts.ts";
import { packZip } from "../office/pack-zip.ts";

/**
 * An `.xlsx` file. No cell of it is ever a formula, nor becomes one when it is edited or exported. A list may have
 * tens of thousands of rows: they are packed as they are written.
 */
export const writeWorkbook = ({ sheets }: Workbook): Promise<Uint8Array> =>
  packZip([
    { name: "[Content_Types].xml", pieces: [contentTypes(sheets)] },
    { name: "_rels/.rels", pieces: [relationships([["officeDocument", "xl/workbook.xml"]])] },
    { name: "xl/workbook.xml", pieces: [bookOf(sheets)] },
    {
      name: "xl/_rels/workbook.xml.rels",
      pieces: [
        relationships([
          ...sheets.map((_, at) => ["worksheet", `worksheets/sheet${at + 1}.xml`] as const),
          ["styles", "styles.xml"],
        ]),
      ],
    },
    { name: "xl/styles.xml", pieces: [styles] },
    ...sheets.map((sheet, at) => ({
      name: `xl/worksheets/sheet${at + 1}.xml`,
      pieces: sheetPieces(sheet),
    })),
  ]);

const main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
const sheetType = "application/vnd.openxmlformats-officedocument.spreadsheetml";

const contentTypes = (sheets: readonly Sheet[]): string =>
  typesOf([
    ["xl/workbook.xml", `${sheetType}.sheet.main`],
    ["xl/styles.xml", `${sheetType}.styles`],
    ...sheets.map(
      (_, at) => [`xl/worksheets/sheet${at + 1}.xml`, `${sheetType}.worksheet`] as const,
    ),
  ]);

const bookOf = (sheets: readonly Sheet[]): string => {
  const all = sheets.map(
    ({ name }, at) =>
      `<sheet name="${escaped(sheetName(name))}" sheetId="${at + 1}" r:id="rId${at + 1}"/>`,
  );
  return `${xmlHead}<workbook xmlns="${main}" xmlns:r="${relations}"><sheets>${all.join("")}</sheets></workbook>`;
};

/**
 * Numbers, texts, heads and days. `@` keeps a spreadsheet from reading a text anew once somebody edits it: a day would
 * become another one where months come first.
 */
const [asNumber, asText, asHead, asDay] = [0, 1, 2, 3];
const styles = `${xmlHead}<styleSheet xmlns="${main}"><numFmts count="1"><numFmt numFmtId="164" formatCode="dd/mm/yyyy"/></numFmts><fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts><fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills><borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="4"><xf/><xf numFmtId="49" applyNumberFormat="1"/><xf numFmtId="49" fontId="1" applyNumberFormat="1" applyFont="1"/><xf numFmtId="164" applyNumberFormat="1"/></cellXfs></styleSheet>`;

const rowsAtOnce = 200;

const sheetPieces = function* (sheet: Sheet): Generator<string> {
  const { notes, columns, rows, choices } = sheet;
  // Heads with nothing above them stay in sight.
  const pane = `<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>`;
  yield `${xmlHead}<worksheet xmlns="${main}"><sheetViews><sheetView workbookViewId="0">${notes.length === 0 ? pane : ""}</sheetView></sheetViews><cols>`;
  yield columns
    .map((title, at) => {
      const width = widthOf(title, rows, at);
      const style = choices ? ` style="${asText}"` : "";
      return `<col min="${at + 1}" max="${at + 1}" width="${width}" customWidth="1"${style}/>`;
    })
    .join("");
  yield "</cols><sheetData>";
  let number = 0;
  const row = (cells: Sheet["rows"][number], style = asText): string => {
    number += 1;
    return `<row r="${number}">${cells.map((cell, at) => cellOf(cell, `${columnName(at)}${number}`, style)).join("")}</row>`;
  };
  for (const note of notes) yield row([note]);
  if (notes.length > 0) yield row([]);
  yield row(columns, asHead);
  for (let at = 0; at < rows.length; at += rowsAtOnce)
    yield rows
      .slice(at, at + rowsAtOnce)
      .map((cells) => row(cells))
      .join("");
  yield "</sheetData>";
  if (choices && choices.length > 0) {
    const first = notes.length === 0 ? 2 : notes.length + 3;
    const all = choices.map(({ column, from }) => {
      const name = columnName(column);
      return `<dataValidation type="list" allowBlank="1" showErrorMessage="1" sqref="${name}${first}:${name}1048576"><formula1>${escaped(from)}</formula1></dataValidation>`;
    });
    yield `<dataValidations count="${choices.length}">${all.join("")}</dataValidations>`;
  }
  yield "</worksheet>";
};

const cellOf = (cell: SheetCell | SheetDay, address: string, style: number | undefined): string => {
  if (cell === null) return "";
  if (typeof cell === "object")
    return `<c r="${address}" s="${asDay}"><v>${Date.parse(cell.day) / 86_400_000 + daysBefore1970}</v></c>`;
  if (typeof cell === "number") return `<c r="${address}" s="${asNumber}"><v>${cell}</v></c>`;
  const text = escaped(guarded(withoutControls(cell)));
  return `<c r="${address}" s="${style}" t="inlineStr"><is><t xml:space="preserve">${text}</t></is></c>`;
};

/** Spreadsheets count days from the end of 1899 on. */
const daysBefore1970 = 25_569;

/** `A` for 0; sheets here have few columns. */
const columnName = (at: number): string => String.fromCharCode(65 + at);

const sheetName = (name: string): string => name.replace(/[\\/?*[\]:]/g, " ").slice(0, 31);

const widest = 60;
const narrowest = 8;
const lengthOfDay = "12/10/2026".length;

const widthOf = (title: string, rows: Sheet["rows"], at: number): number => {
  const longest = rows.reduce(
    (length, row) => Math.max(length, lengthOf(row[at] ?? "")),
    title.length,
  );
  return Math.min(widest, Math.max(narrowest, longest + 2));
};

const lengthOf = (cell: string | number | SheetDay): number =>
  typeof cell === "object" ? lengthOfDay : String(cell).length;
