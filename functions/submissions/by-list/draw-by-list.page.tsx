import {
  CellErrorTable,
  describeTableRefusal,
  SpreadsheetField,
  TableNotes,
} from "#functions/platform/components/documents/spreadsheet.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField, ErrorSummary, TextArea } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { TableRefusal } from "#functions/platform/pure/tables/rows-by-header.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { TableNote } from "#schemas/documents/table.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { unitQuestionMessages } from "../awardee-rows/unit-questions.messages.ts";
import { UnitQuestionField } from "../awardee-rows/unit-questions.page.tsx";
import { formatListQuery, getSubmissionKind } from "../paper-entries.rules.ts";
import { getSubmissionMessages } from "../submission.messages.ts";
import { getListMessages } from "./by-list.messages.ts";
import type { ListProblem } from "./check-list.rules.ts";
import type { RemarkChoice } from "./list-choices.rules.ts";
import { type ListQuestion, isAnsweredByQuestion } from "./list-questions.rules.ts";
import { RemarkChoices } from "./remark-choices.page.tsx";

export type DrawByListProps = {
  readonly season: Season;
  readonly award: AwardCode;
  /** The unsigned list that is being drawn again. */
  readonly draftId: string | undefined;
  readonly form: FormState;
  readonly lines: string;
  readonly linesError?: string | undefined;
  readonly problems?: readonly ListProblem[];
  readonly questions?: readonly ListQuestion[];
  readonly remarkChoices?: readonly RemarkChoice[];
  /** The lines have just been read from a sheet, so its remarks are questions and not yet errors. */
  readonly isFromFile?: boolean;
  readonly refusal?: TableRefusal;
  readonly notes?: readonly TableNote[];
};

export function DrawByListPage(props: DrawByListProps) {
  const pageContext = usePageContext();
  const { season, award, draftId, form, questions = [], remarkChoices = [], notes = [] } = props;
  const { language } = pageContext;
  const messages = getListMessages(language, award);
  const { prepare, issue } = getSubmissionMessages(language, getSubmissionKind(award));
  const path = `${pagePathname(pageContext)}?${formatListQuery(season.id, award)}`;

  const refusal = describeTableRefusal(props.refusal, language, messages.unread);
  const problems = (props.problems ?? []).filter((problem) => !isAnsweredByQuestion(problem, questions));
  const linesError = problems.length > 0 ? messages.wrongLines : props.linesError;
  const skipped = props.isFromFile ? [] : remarkChoices;
  const errors = [
    ...skipped.map(({ field, lines: [{ remark }] }) => ({ field, message: messages.remarks.missing(remark) })),
    ...questions.map(({ field, name }) => ({ field, message: unitQuestionMessages[language].unanswered(name) })),
    ...(linesError === undefined ? [] : [{ field: "lines", message: linesError }]),
    ...refusal.errors,
    ...form.errors,
  ];
  const invalidCells = [
    ...refusal.cells,
    ...problems.map(({ choices = [], reason = "", answers, ...cell }) => {
      const offered = answers ?? choices.map((choice) => `(${choice})`).join(", ");
      return { ...cell, right: `${reason} ${messages.problems[cell.problem]} ${offered}`.trim() };
    }),
  ];
  // The table of errors has its own notice.
  const summarised = errors.filter(({ field }) => field !== "lines" || problems.length === 0);
  const needsAnswers = remarkChoices.length > 0 || errors.length > 0 || invalidCells.length > 0;

  return (
    <Layout title={messages.title}>
      <ErrorSummary errors={summarised} />
      <CellErrorTable invalidCells={invalidCells} advice={problems.length > 0 ? messages.correctLines : undefined} />
      <PageHead title={messages.title} caption={season.name} lead={messages.lead} />
      <TableNotes notes={notes} />
      {notes.length > 0 && !needsAnswers && <Notice kind="info" title={messages.checkNotes} />}
      {draftId !== undefined && <p>{messages.replaces}</p>}
      <form
        method="post"
        enctype="multipart/form-data"
        action={draftId === undefined ? path : `${path}&draft=${draftId}`}
      >
        <CsrfField />
        <RemarkChoices choices={remarkChoices} messages={messages.remarks} errors={errors} />
        {questions.map((question) => (
          <UnitQuestionField
            question={question}
            describeRow={(row) => `${row.at("name")}: ${row.name}`}
            explainChoice={(id) =>
              question.mergers
                .filter(({ successor }) => successor.id === id)
                .map(({ ended }) => messages.merged(ended.name))
            }
            otherAnswers={question.outsiders.map(({ value, label }) => ({
              value,
              label: messages.outsiders[label],
              hint: messages.outsiderHint,
            }))}
            errors={errors}
          />
        ))}
        <TextArea
          name="lines"
          label={messages.lines}
          hint={messages.linesHint}
          rows={8}
          value={props.lines}
          errors={errors}
        />
        <Fold title={messages.orFile} open={refusal.errors.length + refusal.cells.length > 0}>
          <p>
            {messages.fileReplaces} <a href={`${path}&template`}>{messages.template}</a>
          </p>
          <SpreadsheetField errors={errors} />
        </Fold>
        <DecisionFields form={form} award={award} />
        <div class="acts">
          <Button>{prepare.act}</Button>
        </div>
      </form>
      <p class="action">
        <a href={pagePathname(pageContext)}>{issue.back}</a>
      </p>
    </Layout>
  );
}

/** An optional text that will be printed, such as the rules cited last time, stays in sight. */
function DecisionFields({ form, award }: Pick<DrawByListProps, "award" | "form">) {
  const messages = getListMessages(usePageContext().language, award);
  const { required = [], optional = [] } = Object.groupBy(Object.keys(form.fields), (name) =>
    form.fields[name]?.control.optional ? "optional" : "required",
  );
  const hasOptionalText = optional.some((name) => Boolean(form.input.get(name)));

  return (
    <>
      <FormFields form={form} names={required} />
      <Fold title={messages.optionalFields} open={hasOptionalText}>
        <FormFields form={form} names={optional} />
      </Fold>
    </>
  );
}
