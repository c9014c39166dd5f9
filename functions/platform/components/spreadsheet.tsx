import type { Language } from "../../../schemas/primitives.ts";
import { spreadsheetWords } from "../messages/spreadsheet.messages.ts";
import { DataTable } from "./data-table.tsx";
import { described, Field, type FieldError } from "./field.tsx";
import { Notice } from "./notice.tsx";

type FieldOf = { readonly language: Language; readonly errors: readonly FieldError[] };

/** Takes a spreadsheet; its form is `multipart/form-data`. */
export const SpreadsheetField = ({ language, errors }: FieldOf) => {
  const file = { language, errors, name: "file", label: spreadsheetWords[language].file };
  return (
    <Field {...file}>
      <input
        type="file"
        id={file.name}
        name={file.name}
        accept=".xlsx,.xlsm,.csv"
        {...described(file)}
      />
    </Field>
  );
};

/** A cell by its address, what stands there, and what would be right. */
type WrongCell = { readonly cell: string; readonly found: string; readonly right: string };

/** So many are shown at once; most mistakes repeat from row to row. */
const mostShown = 200;

/** Every cell of a spreadsheet that has to be mended before any of it counts. */
export const WrongCells = (props: {
  readonly language: Language;
  readonly wrong: readonly WrongCell[];
}) => {
  const { language, wrong } = props;
  const words = spreadsheetWords[language];
  const shown = wrong.slice(0, mostShown);
  return (
    <>
      <Notice kind="problem" title={words.wrongTitle(wrong.length)}>
        <p>{words.wrongNext}</p>
        {wrong.some(({ found }) => found === "") && <p>{words.merged}</p>}
      </Notice>
      <DataTable
        caption={words.wrongShown(shown.length, wrong.length)}
        columns={[
          { key: "cell", title: words.cell },
          { key: "found", title: words.found },
          { key: "right", title: words.right },
        ]}
        rows={shown.map(({ cell, found, right }) => ({
          cell,
          right,
          found: found === "" ? words.nothing : found.slice(0, 200),
        }))}
      />
    </>
  );
};
