import { Button } from "../../platform/components/button.tsx";
import { ErrorSummary, HiddenNonce, SelectField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SpreadsheetField, WrongCells } from "../../platform/components/spreadsheet.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { spreadsheetWords } from "../../platform/messages/spreadsheet.messages.ts";
import type { WrongCell } from "./read-sheet.rules.ts";
import { sheetWords } from "./sheet.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly provinces: readonly string[];
  /** Why the file that was sent says nothing. */
  readonly problem?:
    | keyof (typeof spreadsheetWords)["vi"]["unread"]
    | keyof (typeof sheetWords)["vi"]["unread"];
  readonly wrong?: readonly WrongCell[];
};

/** Sends the list of cooperatives out as a spreadsheet, takes it back, and names every cell that is wrong. */
export const TakeSheetPage = ({ frame, provinces, problem, wrong = [] }: Props) => {
  const { language } = frame;
  const words = sheetWords[language];
  const kit = spreadsheetWords[language];
  const unread = { ...kit.unread, ...words.unread };
  const errors = problem === undefined ? [] : [{ field: "file", message: unread[problem] }];
  return (
    <Layout frame={frame} title={words.title} width={wrong.length > 0 ? "board" : "reading"}>
      <ErrorSummary language={language} errors={errors} />
      {wrong.length > 0 && (
        <WrongCells
          language={language}
          wrong={wrong.map((one) => ({ ...one, right: words.problems[one.problem] }))}
        />
      )}
      <PageHead title={words.title} lead={words.lead} />
      <section aria-labelledby="download">
        <h2 id="download">{words.download}</h2>
        <p>{words.downloadLead}</p>
        <form method="get" action="/registry/sheet.xlsx">
          {provinces.length > 1 && (
            <SelectField
              language={language}
              name="province"
              label={words.province}
              options={[
                { value: "", label: words.everywhere },
                ...provinces.map((one) => ({ value: one, label: one })),
              ]}
            />
          )}
          <div class="acts">
            <Button kind="secondary">{words.get}</Button>
            <a href="/registry/sheet.xlsx?empty">{words.empty}</a>
          </div>
        </form>
      </section>
      <section aria-labelledby="upload">
        <h2 id="upload">{words.upload}</h2>
        <p>{words.uploadLead}</p>
        <form method="post" enctype="multipart/form-data" action="/registry/sheet">
          <HiddenNonce frame={frame} />
          <SpreadsheetField language={language} errors={errors} />
          <div class="acts">
            <Button>{kit.send}</Button>
            <a href="/registry/organisations">{words.back}</a>
          </div>
        </form>
      </section>
    </Layout>
  );
};
