import type { AcceptedFile } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { ScoreSheet } from "../../../schemas/scores.ts";
import { Button } from "../../platform/components/button.tsx";
import { ErrorSummary, HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { dayOf, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { GivenFields, ScoreTable } from "../scores.page.tsx";
import type { ScoreError } from "./scores.rules.ts";
import { scoreErrorSentence, scoreWords } from "./scores.messages.ts";
import { DossierFiles } from "../dossier-parts.page.tsx";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly sheet: ScoreSheet;
  /** The papers of the dossier, on which the points rest. */
  readonly files: readonly AcceptedFile[];
  readonly due: Instant;
  readonly typed?: URLSearchParams;
  readonly errors?: readonly ScoreError[];
};

/** What a unit gave itself, and a field beside each criterion for what another alliance would give. */
export const CheckScoresPage = (props: Props) => {
  const { frame, nomination, sheet, files, due, typed, errors = [] } = props;
  const { language } = frame;
  const words = scoreWords[language].check;
  const mistakes = errors.map((error) => ({
    field: error.field,
    message: scoreErrorSentence(error, language),
  }));
  const { name } = nomination.nominee;
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead
        title={words.title}
        over={name}
        lead={words.lead(name, longDate(dayOf(due), language))}
      />
      <details>
        <summary>{words.papers(files.length)}</summary>
        <DossierFiles language={language} files={files} at={`${pathOf(frame)}/files`} />
      </details>
      <form method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        <GivenFields
          language={language}
          lines={sheet.lines}
          column="checked"
          typed={(field) => typed?.get(field) ?? undefined}
          errors={mistakes}
        />
        <div class="acts">
          <Button>{words.save}</Button>
        </div>
      </form>
    </Layout>
  );
};

/** What was given stands. */
export const ScoresCheckedPage = ({
  frame,
  nomination,
  sheet,
}: Pick<Props, "frame" | "nomination" | "sheet">) => {
  const { language } = frame;
  const words = scoreWords[language].check;
  return (
    <Layout frame={frame} title={words.doneTitle} width="board">
      <Notice kind="done" title={words.doneTitle}>
        <p>{words.done}</p>
      </Notice>
      <PageHead title={nomination.nominee.name} />
      <ScoreTable language={language} sheet={sheet} />
    </Layout>
  );
};
