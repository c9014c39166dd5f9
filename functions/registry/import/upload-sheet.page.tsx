import {
  CellErrorTable,
  describeTableRefusal,
  SpreadsheetField,
  TableNotes,
} from "#functions/platform/components/documents/spreadsheet.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { RadioGroup } from "#functions/platform/components/forms/choices.tsx";
import { ErrorSummary, CsrfField, SelectField } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { spreadsheetMessages } from "#functions/platform/messages/spreadsheet.messages.ts";
import { keepListFilter } from "#functions/platform/pure/list-filter.ts";
import type { TableRefusal } from "#functions/platform/pure/tables/rows-by-header.ts";
import type { CellError, TableNote } from "#schemas/documents/table.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { IdentityQuestion } from "./identify-unit.rules.ts";
import { sheetMessages } from "./sheet.messages.ts";
import { staffMessages } from "./staff/staff.messages.ts";

export type UploadProblems = {
  /** Why the uploaded file could not be read. */
  readonly refusal?: TableRefusal;
  readonly invalidCells?: readonly CellError[];
  readonly notes?: readonly TableNote[];
  readonly isStaff?: boolean;
  readonly lacksProvince?: boolean;
  readonly questions?: readonly IdentityQuestion[];
};

const maxOpenQuestions = 100;

type Props = UploadProblems & {
  readonly homeProvince: string | undefined;
  readonly provinces: readonly string[];
  /** The years whose blocs a sheet can set, and the chosen one. */
  readonly years: readonly number[];
  readonly year: number;
  readonly isAdministrator: boolean;
};

/** Renders the page that exports and uploads the cooperatives spreadsheet, listing any invalid cells. */
export function UploadSheetPage(props: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const { provinces, isAdministrator, isStaff = false, questions = [] } = props;
  const messages = sheetMessages[language];
  const sharedMessages = spreadsheetMessages[language];
  const staff = staffMessages[language];

  const refusal = describeTableRefusal(props.refusal, language, (isStaff ? staff : messages).unread);
  const invalidCells = [...refusal.cells, ...(props.invalidCells ?? [])];
  const open = questions.filter(({ answer }) => answer === undefined);
  const asked = open.slice(0, maxOpenQuestions);
  const errors = [
    ...(props.lacksProvince === true ? [{ field: "for", message: messages.listProvinceError }] : []),
    ...asked.slice(0, 1).map(({ field }) => ({ field, message: messages.identity.error(open.length) })),
    ...(isStaff && !isAdministrator ? [{ field: "file", message: staff.onlyAdministrator }] : []),
    ...refusal.errors,
  ];

  return (
    <Layout title={messages.title} width={invalidCells.length > 0 ? "board" : "reading"}>
      <ErrorSummary errors={errors} />
      <CellErrorTable invalidCells={invalidCells} />
      <TableNotes notes={props.notes} />
      <PageHead title={messages.title} lead={messages.lead} />
      <DownloadSection {...props} />
      <section aria-labelledby="upload">
        <h2 id="upload">{messages.upload}</h2>
        <p>{messages.uploadLead}</p>
        <form method="post" enctype="multipart/form-data" action={keepListFilter(routes.registryUpload(), pageContext)}>
          <CsrfField />
          {[...asked, ...questions.filter(({ answer }) => answer !== undefined)].map((question) => (
            <RadioGroup
              required
              errors={errors}
              name={question.field}
              label={messages.identity.question(question.name, question.cell)}
              hint={messages.identity.facts(question.stored, question.listed)}
              value={question.answer}
              options={(["distinct", "same"] as const).map((value) => ({
                value,
                ...messages.identity[value],
              }))}
            />
          ))}
          {open.length > asked.length && <p>{messages.identity.more(open.length - asked.length)}</p>}
          {provinces.length > 1 && (
            <SelectField
              errors={errors}
              name="for"
              label={messages.listProvince}
              hint={messages.listProvinceHint}
              value={props.homeProvince ?? ""}
              options={[{ value: "", label: messages.asListed }, ...provinces.map(toOption)]}
            />
          )}
          <SelectField
            name="year"
            label={messages.year}
            hint={messages.yearHint}
            value={String(props.year)}
            options={props.years.map((year) => ({ value: String(year), label: String(year) }))}
          />
          <SpreadsheetField errors={errors} required={questions.length > 0} />
          <div class="acts">
            <Button>{sharedMessages.send}</Button>
            <a href={keepListFilter(routes.registryOrganisations(), pageContext)}>{messages.back}</a>
          </div>
        </form>
      </section>
    </Layout>
  );
}

function DownloadSection({ provinces, isAdministrator, year }: Props) {
  const { language } = usePageContext();
  const messages = sheetMessages[language];
  const staff = staffMessages[language];
  return (
    <section aria-labelledby="download">
      <h2 id="download">{messages.download}</h2>
      <p>{messages.downloadLead}</p>
      <form method="get" action={routes.registrySheet()}>
        {provinces.length > 1 && (
          <SelectField
            name="province"
            label={messages.province}
            options={[{ value: "", label: messages.everywhere }, ...provinces.map(toOption)]}
          />
        )}
        <input type="hidden" name="year" value={year} />
        <div class="acts">
          <Button kind="secondary">{messages.get}</Button>
          <a href={`${routes.registrySheet()}?empty`}>{messages.empty}</a>
        </div>
      </form>
      {isAdministrator && (
        <>
          <h3 id="staff">{staff.title}</h3>
          <p>{staff.lead}</p>
          <p>
            <a class="alone" href={`${routes.registrySheet()}?staff&year=${year}`}>
              {staff.template}
            </a>
          </p>
        </>
      )}
    </section>
  );
}

function toOption(text: string) {
  return { value: text, label: text };
}
