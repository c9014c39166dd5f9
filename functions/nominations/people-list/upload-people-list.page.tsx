import {
  CellErrorTable,
  describeTableRefusal,
  SpreadsheetField,
  TableNotes,
} from "#functions/platform/components/documents/spreadsheet.tsx";
import { EarlierAwardsLink } from "#functions/platform/components/earlier-awards-link.tsx";
import { Button, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { ErrorSummary, CsrfField, SelectField } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { spreadsheetMessages } from "#functions/platform/messages/spreadsheet.messages.ts";
import type { TableRefusal } from "#functions/platform/pure/tables/rows-by-header.ts";
import { getAward, shortAwardName } from "#schemas/catalogue/awards.ts";
import type { TableNote } from "#schemas/documents/table.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { NominationObstacle } from "../eligibility/eligibility.rules.ts";
import { formatObstacle, startMessages } from "../eligibility/start.messages.ts";
import type { PeopleListTarget, InvalidPersonCell } from "./check-people.rules.ts";
import { bySheetMessages, formatPersonProblem } from "./people-list.messages.ts";

type Props = PeopleListTarget & {
  /** Organisations for which the user may nominate. A selector is shown only when there are several. */
  readonly owners: readonly Organisation[];
  readonly obstacles: readonly NominationObstacle[];
  /** Why the uploaded file could not be read. */
  readonly refusal?: TableRefusal;
  readonly notes?: readonly TableNote[];
  readonly wrong?: readonly InvalidPersonCell[];
};

/** Renders the page for downloading the template and uploading a people list, with any invalid cells. */
export function UploadPeopleListPage(props: Props) {
  const { language } = usePageContext();
  const { season, award, obstacles, wrong = [] } = props;
  const messages = bySheetMessages[language];
  const { errors, cells } = describeTableRefusal(props.refusal, language, messages.unread);
  const invalidCells = [
    ...cells,
    ...wrong.map((cell) => ({ ...cell, right: formatPersonProblem(cell.problem, language) })),
  ];
  return (
    <Layout title={messages.title} width={invalidCells.length > 0 ? "board" : "reading"}>
      <ErrorSummary errors={errors} />
      <CellErrorTable invalidCells={invalidCells} />
      <TableNotes notes={props.notes} />
      <PageHead
        title={messages.title}
        caption={`${shortAwardName(award)[language]} · ${season.name}`}
        lead={messages.lead}
      />
      {getAward(award).follows && <EarlierAwardsLink unitId={props.owner.id} />}
      {obstacles.length > 0 ? (
        <Notice kind="problem" title={messages.cannot}>
          {obstacles.map((obstacle) => (
            <p>{formatObstacle(obstacle, language)}</p>
          ))}
        </Notice>
      ) : (
        <UploadSteps {...props} errors={errors} />
      )}
      <p class="action">
        <a href={routes.newNomination()}>{messages.back}</a>
      </p>
    </Layout>
  );
}

type Errors = { readonly errors: readonly { readonly field: string; readonly message: string }[] };

function UploadSteps({ season, award, owner, owners, errors }: Props & Errors) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = bySheetMessages[language];
  return (
    <>
      <section aria-labelledby="download">
        <h2 id="download">{messages.download}</h2>
        <p>
          <ButtonLink kind="secondary" href={routes.peopleListSheet()}>
            {messages.get}
          </ButtonLink>
        </p>
      </section>
      <section aria-labelledby="upload">
        <h2 id="upload">{messages.upload}</h2>
        <p>{messages.uploadLead}</p>
        <form method="post" enctype="multipart/form-data" action={pageContext.path}>
          <CsrfField />
          <input type="hidden" name="season" value={season.id} />
          <input type="hidden" name="award" value={award} />
          {owners.length > 1 && (
            <SelectField
              name="organisation"
              label={startMessages[language].organisation}
              options={owners.map((organisation) => ({
                value: organisation.id,
                label: organisation.name,
              }))}
              value={owner.id}
            />
          )}
          <SpreadsheetField errors={errors} />
          <div class="acts">
            <Button>{spreadsheetMessages[language].send}</Button>
          </div>
        </form>
      </section>
    </>
  );
}
