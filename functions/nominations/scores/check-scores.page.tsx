import type { AcceptedFile } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { ScoreSheet } from "../../../schemas/scores.ts";
import { Button } from "../../platform/components/button.tsx";
import { ErrorSummary, CsrfField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { PointsFields, ScoreTable } from "../scores.page.tsx";
import type { ScoreError } from "./scores.rules.ts";
import { formatScoreError, scoreMessages } from "./scores.messages.ts";
import { DossierFileList } from "../dossier-parts.page.tsx";
import { TooLateNotice } from "../../platform/components/kept-input.tsx";
import { formatDeadline } from "../../platform/messages/deadline.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  readonly sheet: ScoreSheet;
  /** The dossier's documents, which support the points. */
  readonly files: readonly AcceptedFile[];
  readonly due: Instant;
  readonly formInput?: URLSearchParams;
  readonly errors?: readonly ScoreError[];
};

/**
 * Renders a unit's self-scores, with a field per criterion for the cross-checking alliance's
 * points.
 */
export const CheckScoresPage = (props: Props) => {
  const { pageContext, nomination, sheet, files, due, formInput, errors = [] } = props;
  const { language } = pageContext;
  const messages = scoreMessages[language].check;
  const fieldErrors = errors.map((error) => ({
    field: error.field,
    message: formatScoreError(error, language),
  }));
  const { name } = nomination.nominee;
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={fieldErrors} />
      <PageHead
        title={messages.title}
        caption={name}
        lead={messages.lead(name, formatDeadline(due, pageContext))}
      />
      <details>
        <summary>{messages.papers(files.length)}</summary>
        <DossierFileList
          language={language}
          files={files}
          at={`${pagePathname(pageContext)}/files`}
        />
      </details>
      <form method="post" action={pagePathname(pageContext)}>
        <CsrfField pageContext={pageContext} />
        <PointsFields
          language={language}
          lines={sheet.lines}
          column="checked"
          formInput={(field) => formInput?.get(field) ?? undefined}
          errors={fieldErrors}
        />
        <div class="acts">
          <Button>{messages.save}</Button>
        </div>
      </form>
    </Layout>
  );
};

/** Renders the recorded result of a cross-check. */
export const ScoresCheckedPage = ({
  pageContext,
  nomination,
  sheet,
  tooLate,
}: Pick<Props, "pageContext" | "nomination" | "sheet"> & { readonly tooLate: boolean }) => {
  const { language } = pageContext;
  const messages = scoreMessages[language].check;
  return (
    <Layout pageContext={pageContext} title={messages.doneTitle} width="board">
      {tooLate && <TooLateNotice pageContext={pageContext} />}
      <Notice kind="done" title={messages.doneTitle}>
        <p>{messages.done}</p>
      </Notice>
      <PageHead title={nomination.nominee.name} />
      <ScoreTable language={language} sheet={sheet} />
    </Layout>
  );
};
