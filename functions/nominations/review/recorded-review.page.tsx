import { linkProblemMessages } from "#functions/auth/link-problem.messages.ts";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { TypedTexts } from "#functions/platform/components/forms/kept-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList, type SummaryRow } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import { getStageRule } from "#schemas/catalogue/stages.ts";
import type { StageOutcome } from "#schemas/nominations/nomination.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { pendingReviewMessages } from "../stages/waiting.messages.ts";
import type { RecordedReview } from "./review-content.rules.ts";
import { reviewMessages } from "./review.messages.ts";
import { nextStageTitle } from "./review.rules.ts";

type Props = {
  readonly recorded: RecordedReview;
  /** A different answer was just posted and was not recorded. */
  readonly tooLate: boolean;
  readonly listUrl: string;
};

/** Renders a review's recorded answer: what it was, who gave it and when, and what happens next. */
export function RecordedReviewPage({ recorded, tooLate, listUrl }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = reviewMessages[language].recorded;
  const { nomination, stage, answer } = recorded;
  const title = messages.titles[answer.outcome];
  const newVersion = linkProblemMessages[language].reasons["new-version"];

  return (
    <Layout title={title}>
      {tooLate && (
        <Notice kind="warning" title={messages.notRecorded}>
          <p>{messages.notRecordedWhy}</p>
          <TypedTexts form={pageContext.postedForm} />
        </Notice>
      )}
      <PageHead
        title={title}
        caption={`${labelNominee(nomination.nominee)} – ${getStageRule(stage.stage).title[language]}`}
        lead={formatAnsweredBy(recorded, language)}
      />
      <SummaryList rows={buildRows(recorded, language)} />
      {recorded.newVersion && (
        <Notice kind="info" title={newVersion.title}>
          <p>{newVersion.next}</p>
        </Notice>
      )}
      <div class="acts">
        <ButtonLink href={listUrl}>{pendingReviewMessages[language].back}</ButtonLink>
      </div>
    </Layout>
  );
}

function buildRows({ nomination, stage, answer }: RecordedReview, language: PageContext["language"]): SummaryRow[] {
  const messages = reviewMessages[language].recorded;
  if (answer.outcome !== "advanced") {
    return [...reasonRows(answer, language), { label: messages.next, value: messages.then[answer.outcome] }];
  }

  const score = stage.stage === "appraisal" ? nomination.appraisedScore : undefined;
  return [
    ...(score === undefined ? [] : [{ label: messages.score, value: `${formatFigure(score, language)}/100` }]),
    { label: messages.next, value: messages.then.advanced(nextStageTitle(nomination, stage.stage, language)) },
  ];
}

function formatAnsweredBy({ by, stage }: RecordedReview, language: PageContext["language"]) {
  const messages = reviewMessages[language].recorded;
  const at = stage.answeredAt === undefined ? "" : formatDateTime(stage.answeredAt, language);
  if (by.isReader) return messages.byReader(at);
  return by.name === undefined ? messages.bySystem(at) : messages.byOther(by.name, at);
}

function reasonRows(answer: StageOutcome, language: PageContext["language"]): SummaryRow[] {
  const messages = reviewMessages[language];
  if (answer.outcome === "returned") {
    return answer.reasons.map(({ slot, reason }) => ({
      label: slot === undefined ? messages.returnDossier.text : slots[slot][language],
      value: reason,
    }));
  }
  return answer.outcome === "rejected" || answer.outcome === "not-chosen"
    ? [{ label: messages.recorded.reasons, value: answer.reason }]
    : [];
}
