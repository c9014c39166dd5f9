import type { TableNote } from "../../../schemas/documents/table.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { Button } from "../../platform/components/forms/button.tsx";
import { ErrorSummary, CsrfField, SelectField } from "../../platform/components/forms/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import {
  CellErrorTable,
  describeRefusal,
  SpreadsheetField,
  TableNotes,
} from "../../platform/components/documents/spreadsheet.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import type { TableRefusal } from "../../platform/pure/tables/rows-by-header.ts";
import { spreadsheetMessages } from "../../platform/messages/spreadsheet.messages.ts";
import type { InvalidSheetCell } from "./read-sheet.rules.ts";
import { sheetMessages } from "./sheet.messages.ts";

type Props = {
  readonly provinces: readonly string[];
  /** The years whose blocs a sheet can set, and the chosen one. */
  readonly years: readonly number[];
  readonly year: number;
  /** Why the uploaded file could not be read. */
  readonly refusal?: TableRefusal;
  readonly notes?: readonly TableNote[];
  readonly invalidCells?: readonly InvalidSheetCell[];
};

/**
 * Renders the page that exports and uploads the cooperatives spreadsheet, listing any invalid
 * cells.
 */
export const UploadSheetPage = (props: Props) => {
  const { language } = usePageContext();
  const { provinces } = props;
  const messages = sheetMessages[language];
  const sharedMessages = spreadsheetMessages[language];
  const { errors, cells } = describeRefusal(props.refusal, language, messages.unread);
  const invalidCells = [
    ...cells,
    ...(props.invalidCells ?? []).map((cell) => ({
      ...cell,
      right: messages.problems[cell.problem],
    })),
  ];
  return (
    <Layout title={messages.title} width={invalidCells.length > 0 ? "board" : "reading"}>
      <ErrorSummary errors={errors} />
      <CellErrorTable invalidCells={invalidCells} />
      <TableNotes notes={props.notes} />
      <PageHead title={messages.title} lead={messages.lead} />
      <section aria-labelledby="download">
        <h2 id="download">{messages.download}</h2>
        <p>{messages.downloadLead}</p>
        <form method="get" action={routes.registrySheet()}>
          {provinces.length > 1 && (
            <SelectField
              name="province"
              label={messages.province}
              options={[
                { value: "", label: messages.everywhere },
                ...provinces.map((entry) => ({ value: entry, label: entry })),
              ]}
            />
          )}
          <input type="hidden" name="year" value={props.year} />
          <div class="acts">
            <Button kind="secondary">{messages.get}</Button>
            <a href={`${routes.registrySheet()}?empty`}>{messages.empty}</a>
          </div>
        </form>
      </section>
      <section aria-labelledby="upload">
        <h2 id="upload">{messages.upload}</h2>
        <p>{messages.uploadLead}</p>
        <form method="post" enctype="multipart/form-data" action={routes.registryUpload()}>
          <CsrfField />
          <SelectField
            name="year"
            label={messages.year}
            hint={messages.yearHint}
            value={String(props.year)}
            options={props.years.map((year) => ({ value: String(year), label: String(year) }))}
          />
          <SpreadsheetField errors={errors} />
          <div class="acts">
            <Button>{sharedMessages.send}</Button>
            <a href={routes.registryOrganisations()}>{messages.back}</a>
          </div>
        </form>
      </section>
    </Layout>
  );
};
