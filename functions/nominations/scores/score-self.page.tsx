import type { Nomination } from "../../../schemas/nomination.ts";
import type { ScoringScale } from "../../../schemas/scale.ts";
import { Button } from "../../platform/components/button.tsx";
import { ErrorSummary, CsrfField, TextArea, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { ReturnReasonsNotice } from "../dossier-parts.page.tsx";
import { CriterionFields } from "../scores.page.tsx";
import { dossierMessages } from "../dossier.messages.ts";
import { maxScoreTextChars, type ScoreError } from "./scores.rules.ts";
import { formatScoreError, scoreMessages } from "./scores.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  readonly scale: ScoringScale;
  /** The submitted input, when the form is shown again. */
  readonly formInput?: URLSearchParams;
  readonly errors?: readonly ScoreError[];
  /** The scale changed while the form was open. */
  readonly changed?: boolean;
};

/** Renders the form on which a unit scores itself, criterion by criterion. */
export const ScoreSelfPage = (props: Props) => {
  const { pageContext, nomination, scale, formInput, errors = [], changed = false } = props;
  const { language } = pageContext;
  const messages = scoreMessages[language];
  const fieldProps = {
    language,
    errors: errors.map((error) => ({
      field: error.field,
      message: formatScoreError(error, language),
    })),
  };
  const reasons = nomination.returnReasons.flatMap(({ slot, reason }) =>
    slot === "score-sheet" ? [reason] : [],
  );
  const savedScores = new Map(
    nomination.scoreSheet?.lines.map(({ criterion, self }) => [criterion.id, self]),
  );
  const fieldValue = (part: "evidence" | "points" | "reached", id: string) =>
    formInput?.get(`${part}-${id}`) ?? String(savedScores.get(id)?.[part] ?? "");
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary {...fieldProps} />
      {changed ? (
        <Notice kind="warning" title={messages.changed}>
          <p>{messages.changedNext}</p>
        </Notice>
      ) : (
        errors.length > 0 && <Notice kind="done" title={messages.kept} />
      )}
      <PageHead title={messages.title} caption={nomination.nominee.name} lead={messages.lead} />
      {nomination.state === "returned" && (
        <ReturnReasonsNotice language={language} reasons={reasons} />
      )}
      <form method="post" action={pagePathname(pageContext)}>
        <CsrfField pageContext={pageContext} />
        {scale.criteria.map((criterion, index) => (
          <CriterionFields language={language} criterion={criterion} number={index + 1}>
            <TextField
              {...fieldProps}
              name={`reached-${criterion.id}`}
              label={messages.reached(criterion.unit)}
              value={fieldValue("reached", criterion.id)}
              maxlength={maxScoreTextChars.reached}
              optional
            />
            <TextField
              {...fieldProps}
              name={`points-${criterion.id}`}
              label={messages.ownPoints}
              value={fieldValue("points", criterion.id)}
              inputmode="numeric"
              maxlength={3}
              width="short"
            />
            <TextArea
              {...fieldProps}
              name={`evidence-${criterion.id}`}
              label={messages.evidence}
              hint={index === 0 ? messages.evidenceHint : undefined}
              value={fieldValue("evidence", criterion.id)}
              rows={2}
              optional
            />
          </CriterionFields>
        ))}
        <div class="acts">
          <Button>{messages.save}</Button>
          <a href={`/nominations/${nomination.id}`}>{dossierMessages[language].back}</a>
        </div>
      </form>
    </Layout>
  );
};
