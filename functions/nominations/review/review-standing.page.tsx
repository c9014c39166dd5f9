import { slots } from "../../../schemas/catalogue/slots.ts";
import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { StageOutcome } from "../../../schemas/nomination.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList, type SummaryRow } from "../../platform/components/summary-list.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { linkProblemWords } from "../../auth/link-problem.messages.ts";
import { waitingWords } from "../waiting/waiting.messages.ts";
import type { StandingReview } from "./matter.rules.ts";
import { nextStage } from "./review.rules.ts";
import { reviewWords } from "./review.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly standing: StandingReview;
  /** Something else was posted just now, and was not recorded. */
  readonly tooLate: boolean;
  /** Where all that waits for the reader is listed. */
  readonly list: string;
};

/** What stands since a review was answered: which answer, by whom, when, and what comes next. */
export const ReviewStandingPage = ({ frame, standing, tooLate, list }: Props) => {
  const { language } = frame;
  const words = reviewWords[language].standing;
  const { nomination, stage, answer } = standing;
  const title = words.titles[answer.outcome];
  const next =
    answer.outcome === "advanced"
      ? words.then.advanced(nextStage(nomination, stage.stage, language))
      : words.then[answer.outcome];
  const newVersion = linkProblemWords[language].reasons["new-version"];
  return (
    <Layout frame={frame} title={title}>
      {tooLate && (
        <Notice kind="warning" title={words.notRecorded}>
          <p>{words.notRecordedWhy}</p>
        </Notice>
      )}
      <PageHead
        title={title}
        over={`${nomination.nominee.name} – ${stageOf(stage.stage).title[language]}`}
        lead={byWhom(standing, language)}
      />
      <SummaryList
        rows={[
          ...reasonRows(answer, language),
          ...(stage.stage === "appraisal" &&
          answer.outcome === "advanced" &&
          nomination.appraisedScore !== undefined
            ? [{ label: words.score, value: `${nomination.appraisedScore}/100` }]
            : []),
          { label: words.next, value: next },
        ]}
      />
      {standing.newVersion && (
        <Notice kind="info" title={newVersion.title}>
          <p>{newVersion.next}</p>
        </Notice>
      )}
      <div class="acts">
        <ButtonLink href={list}>{waitingWords[language].back}</ButtonLink>
      </div>
    </Layout>
  );
};

const byWhom = ({ by, stage }: StandingReview, language: Frame["language"]) => {
  const words = reviewWords[language].standing;
  const at = stage.answeredAt === undefined ? "" : dateAndTime(stage.answeredAt, language);
  if (by.isReader) return words.byReader(at);
  return by.name === undefined ? words.bySystem(at) : words.byOther(by.name, at);
};

const reasonRows = (answer: StageOutcome, language: Frame["language"]): SummaryRow[] => {
  const words = reviewWords[language];
  if (answer.outcome === "returned") {
    return answer.reasons.map(({ slot, reason }) => ({
      label: slot === undefined ? words.giveBack.text : slots[slot][language],
      value: reason,
    }));
  }
  return answer.outcome === "rejected" || answer.outcome === "not-chosen"
    ? [{ label: words.standing.reasons, value: answer.reason }]
    : [];
};
