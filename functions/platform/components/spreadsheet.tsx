import type { Language } from "../../../schemas/primitives.ts";
import { spreadsheetMessages } from "../messages/spreadsheet.messages.ts";
import { DataTable } from "./data-table.tsx";
import { fieldAriaAttributes, Field, type FieldError } from "./field.tsx";
import { Notice } from "./notice.tsx";

type SpreadsheetFieldProps = {
  readonly language: Language;
  readonly errors: readonly FieldError[];
};

/** A file input for a spreadsheet. Its form must be `multipart/form-data`. */
export const SpreadsheetField = ({ language, errors }: SpreadsheetFieldProps) => {
  const file = { language, errors, name: "file", label: spreadsheetMessages[language].file };
  return (
    <Field {...file}>
      <input
        type="file"
        id={file.name}
        name={file.name}
        accept=".xlsx,.xlsm,.csv"
        {...fieldAriaAttributes(file)}
      />
    </Field>
  );
};

/** An invalid cell: its address, its content (`found`) and the expected content (`right`). */
type CellError = { readonly cell: string; readonly found: string; readonly right: string };

/** Most mistakes repeat from row to row, so a longer list does not help. */
const maxErrorsShown = 200;

/** Lists the invalid cells that must be fixed before a spreadsheet is accepted. */
export const CellErrorTable = (props: {
  readonly language: Language;
  readonly invalidCells: readonly CellError[];
}) => {
  const { language, invalidCells } = props;
  const messages = spreadsheetMessages[language];
  const shown = invalidCells.slice(0, maxErrorsShown);
  return (
    <>
      <Notice kind="problem" title={messages.wrongTitle(invalidCells.length)}>
        <p>{messages.wrongNext}</p>
        {invalidCells.some(({ found }) => found === "") && <p>{messages.merged}</p>}
      </Notice>
      <DataTable
        caption={messages.wrongShown(shown.length, invalidCells.length)}
        columns={[
          { key: "cell", title: messages.cell },
          { key: "found", title: messages.found },
          { key: "right", title: messages.right },
        ]}
        rows={shown.map(({ cell, found, right }) => ({
          cell,
          right,
          found: found === "" ? messages.nothing : found.slice(0, 200),
        }))}
      />
    </>
  );
};
