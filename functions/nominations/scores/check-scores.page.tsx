import { Beside } from "#functions/platform/components/documents/document-viewer.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { TooLateNotice } from "#functions/platform/components/forms/kept-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { formatDeadline } from "#functions/platform/messages/deadline.messages.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoreSheet } from "#schemas/nominations/scores.ts";
import type { Instant } from "#schemas/primitives.ts";
import { AchievementsFold, DocumentFolds } from "../dossier/view/dossier-reading.page.tsx";
import { PointsFields, ScoreTable } from "../dossier/view/scores.page.tsx";
import { getScaleMessages, scoreMessages } from "./scores.messages.ts";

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
  const { name } = nomination.nominee;
  const documents = (
    <>
      <h2>{messages.papers}</h2>
      <AchievementsFold text={nomination.achievements} />
      <DocumentFolds files={files} at={`${pagePathname(pageContext)}/files`} />
    </>
  );
  return (
    <Layout title={messages.title} width="board" script="viewer">
      <FormProblems form={form} />
      <PageHead title={messages.title} caption={name} lead={messages.lead(name, formatDeadline(due, pageContext))} />
      <Beside documents={documents} title={getScaleMessages(language, nomination.award).tableTitle}>
        <Form form={form}>
          <PointsFields form={form} lines={sheet.lines} />
          <div class="send">
            <Button>{messages.save}</Button>
          </div>
        </Form>
      </Beside>
    </Layout>
  );
}

/** Renders the recorded result of a cross-check. */
export function ScoresCheckedPage({
  nomination,
  sheet,
  tooLate,
}: Pick<Props, "nomination" | "sheet"> & { readonly tooLate: boolean }) {
  const { language } = usePageContext();
  const messages = scoreMessages[language].check;
  return (
    <Layout title={messages.doneTitle} width="board">
      {tooLate && <TooLateNotice />}
      <Notice kind="done" title={messages.doneTitle}>
        <p>{messages.done}</p>
      </Notice>
      <PageHead title={nomination.nominee.name} />
      <ScoreTable award={nomination.award} sheet={sheet} />
    </Layout>
  );
}
