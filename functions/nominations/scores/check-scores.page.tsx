import { Beside } from "#functions/platform/components/documents/document-viewer.tsx";
import { TooLateNotice } from "#functions/platform/components/forms/kept-input.tsx";
import { UnsavedInput } from "#functions/platform/components/forms/unsaved-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { OptionalFields } from "#functions/platform/forms/optional-fields.page.tsx";
import { formatDeadline } from "#functions/platform/messages/deadline.messages.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoreLine, ScoreSheet } from "#schemas/nominations/scores.ts";
import type { Instant } from "#schemas/primitives.ts";
import { DocumentFolds, PapersCard } from "../dossier/view/document-folds.page.tsx";
import { ScoreTable } from "../dossier/view/scores.page.tsx";
import { listPointsNeedingReason } from "./points-form.rules.ts";
import { CriterionList, CriterionRow, SheetProblems, TotalPanel } from "./score-sheet.page.tsx";
import { getScaleMessages, listCriterionFacts, scoreMessages } from "./scores.messages.ts";
import { formatPoints, minDifferenceNeedingReason, sumScoreColumn } from "./scores.rules.ts";

type Props = {
  readonly nomination: Nomination;
  readonly sheet: ScoreSheet;
  /** The dossier's documents, which support the points. */
  readonly files: readonly AcceptedFile[];
  readonly due: Instant;
  readonly form: FormState;
};

/** Renders a unit's report and documents beside the cross-checker's points for each criterion. */
export function CheckScoresPage({ nomination, sheet, files, due, form }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = scoreMessages[language].check;
  const { lines } = sheet;

  const at = `${pagePathname(pageContext)}/files`;
  const lead = messages.lead(sumScoreColumn(lines, "self") ?? 0, formatDeadline(due, pageContext));
  const documents = (
    <PapersCard>
      <DocumentFolds achievements={nomination.achievements} files={files} at={at} opensReport />
    </PapersCard>
  );

  return (
    <Layout title={messages.title} width="board" script={["viewer", "points"]}>
      <SheetProblems form={form} />
      <PageHead title={messages.title} caption={nomination.nominee.name} lead={lead} />
      <Beside documents={documents} title={getScaleMessages(language, nomination.award).tableTitle} isScoring>
        <Form form={form}>
          <CriterionList pointsTitle={messages.yourPoints}>
            {lines.map((line, index) => (
              <CheckedRow form={form} line={line} number={index + 1} />
            ))}
          </CriterionList>
          <TotalPanel
            criterionCount={lines.length}
            savedPoints={[]}
            caption={messages.addedLater}
            buttonLabel={messages.save}
          />
        </Form>
      </Beside>
    </Layout>
  );
}

type RowProps = { readonly form: FormState; readonly line: ScoreLine; readonly number: number };

function CheckedRow({ form, line, number }: RowProps) {
  const messages = scoreMessages[form.language];
  const { criterion, self } = line;
  const selfScore = (
    <p>
      {messages.columns.self}: <strong>{formatPoints(self.points, form.language)}</strong>
    </p>
  );
  const grounds = [
    ...listCriterionFacts(criterion, self.reached, form.language),
    messages.source(criterion.source),
    ...(self.evidence === "" ? [] : [`${messages.evidence}: ${self.evidence}`]),
  ];
  return (
    <CriterionRow
      form={form}
      criterion={criterion}
      number={number}
      facts={selfScore}
      pointsNeedingReason={listPointsNeedingReason(line, "checked")}
    >
      <p class="facts as-typed">{grounds.join("\n")}</p>
      <OptionalFields
        form={form}
        title={messages.reasonHint(minDifferenceNeedingReason(criterion))}
        names={[`reason-${criterion.id}`]}
      />
    </CriterionRow>
  );
}

/** Renders the recorded result of a cross-check. */
export function ScoresCheckedPage({
  nomination,
  sheet,
  late,
}: Pick<Props, "nomination" | "sheet"> & { readonly late: FormState | undefined }) {
  const { language } = usePageContext();
  const messages = scoreMessages[language].check;
  return (
    <Layout title={messages.doneTitle} width="board">
      {late && (
        <TooLateNotice>
          <UnsavedInput form={late} />
        </TooLateNotice>
      )}
      <Notice kind="done" title={messages.doneTitle}>
        <p>{messages.done}</p>
      </Notice>
      <PageHead title={nomination.nominee.name} />
      <ScoreTable award={nomination.award} sheet={sheet} />
    </Layout>
  );
}
