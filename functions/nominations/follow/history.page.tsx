import { getStageRule } from "../../../schemas/catalogue/stages.ts";
import { formatShortDate, toLocalDate } from "../../../schemas/values/dates.ts";
import { Fold } from "../../platform/components/fold.tsx";
import { StageTrack } from "../../platform/components/stage-track.tsx";
import { Timeline, type TimelineItem } from "../../platform/components/timeline.tsx";
import { nominationMessages } from "./nomination.messages.ts";
import type { NominationView } from "./status.rules.ts";
import { buildMailEntries, type NominationTimelineEntry } from "./timeline.rules.ts";
import { traceMessages } from "./trace.messages.ts";

/** Renders the route, folded under the current step and the next one. */
export const TrackFold = ({ pageContext: { language }, trackSteps }: NominationView) => {
  const messages = nominationMessages[language];
  const { folds } = traceMessages[language];
  const stages = trackSteps.map(({ stage, state }) => ({
    title: stage === "prepare" ? messages.prepare : getStageRule(stage).title[language],
    state,
  }));
  const index = stages.findIndex(({ state }) => state === "current");
  const next = stages.find(({ state }) => state === "todo");
  const doneCount = stages.filter(({ state }) => state === "done").length;
  const result = next ? messages.next(next.title) : messages.nextIsLast;
  return (
    <Fold
      title={
        index < 0 ? folds.steps(doneCount, stages.length) : folds.step(index + 1, stages.length)
      }
      result={index < 0 ? undefined : result}
    >
      <StageTrack language={language} stages={stages} />
    </Fold>
  );
};

/** Renders what people did with a nomination and, for the desk, the emails about it. */
export const HistoryFolds = ({ pageContext: { language }, history, mails, is }: NominationView) => {
  const { folds } = traceMessages[language];
  const [latest] = history;
  const bouncedCount = mails.filter(({ state }) => state === "bounced").length;
  return (
    <>
      {latest && (
        <Fold
          title={nominationMessages[language].history}
          result={folds.latest(latest.title, formatShortDate(toLocalDate(latest.at)))}
        >
          <Timeline language={language} items={history.map(toTimelineItem)} />
        </Fold>
      )}
      {is.desk && mails.length > 0 && (
        <Fold title={folds.mails} result={folds.mailCount(mails.length, bouncedCount)}>
          <Timeline
            language={language}
            items={buildMailEntries(mails, language).map(toTimelineItem)}
          />
        </Fold>
      )}
    </>
  );
};

const toTimelineItem = ({ lines, ...entry }: NominationTimelineEntry): TimelineItem => ({
  ...entry,
  ...(lines.length > 0 && { detail: lines.join("\n") }),
});
