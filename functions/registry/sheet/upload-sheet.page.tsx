import { Button } from "../../platform/components/button.tsx";
import { ErrorSummary, CsrfField, SelectField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SpreadsheetField, CellErrorTable } from "../../platform/components/spreadsheet.tsx";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { spreadsheetMessages } from "../../platform/messages/spreadsheet.messages.ts";
import type { InvalidSheetCell } from "./read-sheet.rules.ts";
import { sheetMessages } from "./sheet.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly provinces: readonly string[];
  /** Why the uploaded file could not be read. */
  readonly problem?:
    | keyof (typeof spreadsheetMessages)["vi"]["unread"]
    | keyof (typeof sheetMessages)["vi"]["unread"];
  readonly invalidCells?: readonly InvalidSheetCell[];
};

/**
 * Renders the page that exports and uploads the cooperatives spreadsheet, listing any invalid
 * cells.
 */
export const UploadSheetPage = ({ pageContext, provinces, problem, invalidCells = [] }: Props) => {
  const { language } = pageContext;
  const messages = sheetMessages[language];
  const sharedMessages = spreadsheetMessages[language];
  const fileErrors = { ...sharedMessages.unread, ...messages.unread };
  const errors = problem === undefined ? [] : [{ field: "file", message: fileErrors[problem] }];
  return (
    <Layout
      pageContext={pageContext}
      title={messages.title}
      width={invalidCells.length > 0 ? "board" : "reading"}
    >
      <ErrorSummary language={language} errors={errors} />
      {invalidCells.length > 0 && (
        <CellErrorTable
          language={language}
          invalidCells={invalidCells.map((entry) => ({
            ...entry,
            right: messages.problems[entry.problem],
          }))}
        />
      )}
      <PageHead title={messages.title} lead={messages.lead} />
      <section aria-labelledby="download">
        <h2 id="download">{messages.download}</h2>
        <p>{messages.downloadLead}</p>
        <form method="get" action="/registry/sheet.xlsx">
          {provinces.length > 1 && (
            <SelectField
              language={language}
              name="province"
              label={messages.province}
              options={[
                { value: "", label: messages.everywhere },
                ...provinces.map((entry) => ({ value: entry, label: entry })),
              ]}
            />
          )}
          <div class="acts">
            <Button kind="secondary">{messages.get}</Button>
            <a href="/registry/sheet.xlsx?empty">{messages.empty}</a>
          </div>
        </form>
      </section>
      <section aria-labelledby="upload">
        <h2 id="upload">{messages.upload}</h2>
        <p>{messages.uploadLead}</p>
        <form method="post" enctype="multipart/form-data" action="/registry/sheet">
          <CsrfField pageContext={pageContext} />
          <SpreadsheetField language={language} errors={errors} />
          <div class="acts">
            <Button>{sharedMessages.send}</Button>
            <a href="/registry/organisations">{messages.back}</a>
          </div>
        </form>
      </section>
    </Layout>
  );
};
