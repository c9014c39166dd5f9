import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { ErrorSummary } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { LinkList } from "../../platform/components/link-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, dayOf, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { workingDaysBetween } from "../../../schemas/values/working-days.ts";
import { kitWords } from "../../platform/messages/kit.messages.ts";
import { DossierFiles, DoubtNotice, Recorded } from "../dossier-parts.page.tsx";
import { restsSince } from "../freeze.rules.ts";
import { freezeWords } from "../freeze.messages.ts";
import { historySentence } from "../past-awards.rules.ts";
import { PledgeFacts } from "../../campaigns/pledge-facts.page.tsx";
import { pledgeWords } from "../../campaigns/pledge.messages.ts";
import { ConsultedOffices, PublicObjections, QuestionList, ToAnswer } from "../questions.page.tsx";
import { questionWords } from "../ask/questions.messages.ts";
import { ReviewAnswers } from "./review-answers.page.tsx";
import type { ReviewMatter } from "./matter.rules.ts";
import { partTitle, takesScore, type ReviewError, type TypedReview } from "./review.rules.ts";
import { ScoreTable } from "../scores.page.tsx";
import { scoreErrorSentence, scoreWords } from "../scores/scores.messages.ts";
import { writtenRow } from "../confirm/writing.messages.ts";
import { dueOf, listAbove } from "../waiting/waiting.rules.ts";
import { waitingWords } from "../waiting/waiting.messages.ts";
import { reviewWords } from "./review.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly matter: ReviewMatter;
  readonly typed?: TypedReview;
  readonly errors?: readonly ReviewError[];
  /** Something was posted that the form does not offer. */
  readonly notOffered?: boolean;
  /** An approval was refused, because the nomination is frozen. */
  readonly refused?: boolean;
  /** Where the answer before this one is shown. */
  readonly done?: string | undefined;
  /** How many wait after that answer, this one among them. */
  readonly left?: string | undefined;
};

/** For a busy reviewer: who asks, until when, the dossier, and three answers. */
export const ReviewPage = ({
  frame,
  matter,
  typed = {},
  errors = [],
  notOffered = false,
  refused = false,
  done,
  left,
}: Props) => {
  const { language } = frame;
  const words = reviewWords[language];
  const { nomination, stage, reviewer } = matter;
  const fieldErrors = errors.map((error) => ({
    field: error.field,
    message: errorSentence(error, language),
  }));
  return (
    <Layout frame={frame} title={nomination.nominee.name}>
      <ErrorSummary language={language} errors={fieldErrors} />
      {notOffered && (
        <Notice kind="problem" title={words.notOffered}>
          <p>{words.notOfferedNext}</p>
        </Notice>
      )}
      {refused && (
        <Notice kind="problem" title={words.frozen.refused.title}>
          <p>{words.frozen.refused.next}</p>
        </Notice>
      )}
      <Recorded language={language} done={done} left={left} />
      <PageHead
        title={nomination.nominee.name}
        over={stageOf(stage.stage).title[language]}
        lead={words.asks(matter.ownerName, reviewer.body, reviewer.name)}
      />
      <Rests frame={frame} matter={matter} />
      <Facts frame={frame} matter={matter} />
      <p>
        <a href="#answer">{words.toAnswer}</a>
      </p>
      <Dossier frame={frame} matter={matter} />
      <Questions frame={frame} matter={matter} />
      <ConsultedOffices
        language={language}
        consulted={matter.consulted}
        askAt={`${pathOf(frame)}/questions`}
      />
      <PublicObjections
        language={language}
        objections={matter.objections}
        published={nomination.published}
      />
      <ReviewAnswers frame={frame} matter={matter} typed={typed} errors={fieldErrors} />
      <LinkList
        items={[
          {
            href: `${listAbove(frame)}?past=${nomination.id}`,
            title: waitingWords[language].later,
          },
          { href: listAbove(frame), title: waitingWords[language].back },
        ]}
      />
    </Layout>
  );
};

type Part = { readonly frame: Frame; readonly matter: ReviewMatter };

/** That the nomination is frozen, and what may be answered all the same. */
const Rests = ({ frame: { language }, matter: { nomination } }: Part) => {
  const since = restsSince(nomination);
  if (since === undefined) return null;
  const { notice } = freezeWords[language];
  return (
    <Notice kind="info" title={notice.title}>
      {notice.others(longDate(dayOf(since), language)).map((line) => (
        <p>{line}</p>
      ))}
      <p>{reviewWords[language].frozen.lead}</p>
      {nomination.holder?.role === "desk" && (
        <ToAnswer language={language} nomination={nomination} />
      )}
    </Notice>
  );
};

const Facts = ({ frame: { language }, matter }: Part) => {
  const words = reviewWords[language];
  const { nomination, now, history } = matter;
  const { nominee } = nomination;
  const day = dueOf(matter);
  const due = `${longDate(dayOf(day), language)} – ${kitWords[language].daysLeft(workingDaysBetween(now, day))}`;
  return (
    <SummaryList
      rows={[
        // While it rests, no day counts.
        ...(restsSince(nomination) === undefined
          ? [{ label: words.due, value: <strong>{due}</strong> }]
          : []),
        { label: words.award, value: awardOf(nomination.award).name[language] },
        // A unit that nominates itself is named once, as the one who nominates.
        ...(nominee.name === matter.ownerName
          ? []
          : [
              {
                label: words.nominee,
                value: nominee.position ? `${nominee.name}, ${nominee.position}` : nominee.name,
              },
            ]),
        { label: words.owner, value: `${matter.ownerName}, ${nomination.province}` },
        { label: words.season, value: matter.seasonName },
        { label: words.history, value: historySentence(history, language) },
      ]}
    />
  );
};

const Dossier = ({ frame, matter }: Part) => {
  const { language } = frame;
  const words = reviewWords[language];
  const { dossier, files, doubts, pledge } = matter;
  return (
    <section aria-labelledby="dossier">
      <h2 id="dossier">{words.dossier}</h2>
      <p class="hint">
        {words.version(dossier.number, dateAndTime(dossier.submittedAt, language))}
      </p>
      <DoubtNotice language={language} doubts={doubts} next={words.doubtsNext} />
      <SummaryList
        rows={[
          { label: words.achievements, value: orElse(dossier.achievements, words.empty) },
          { label: words.earlier, value: orElse(dossier.earlierAwards, words.empty) },
          ...writtenRow(dossier, language),
        ]}
      />
      {pledge && (
        <>
          <h3>{pledgeWords[language].title}</h3>
          <PledgeFacts
            language={language}
            pledge={pledge}
            lines={matter.nomination.scoreSheet?.lines}
          />
        </>
      )}
      {matter.nomination.scoreSheet && !takesScore(matter.stage.stage) && (
        <>
          <h3>{scoreWords[language].tableTitle}</h3>
          <ScoreTable language={language} sheet={matter.nomination.scoreSheet} />
        </>
      )}
      <h3>{words.files}</h3>
      {files.length === 0 ? (
        <p>{words.noFiles}</p>
      ) : (
        <DossierFiles language={language} files={files} at={`${pathOf(frame)}/files`} />
      )}
    </section>
  );
};

/** What the unit was asked, and the way to ask it something without returning the dossier. */
const Questions = ({ frame, matter: { questions } }: Part) => {
  const words = questionWords[frame.language];
  return (
    <section aria-labelledby="questions">
      <h2 id="questions">{words.title}</h2>
      {questions.length > 0 && <QuestionList language={frame.language} questions={questions} />}
      <p>
        <a href={`${pathOf(frame)}/questions`}>{words.ask}</a>
      </p>
    </section>
  );
};

const orElse = (text: string, empty: string) => (text === "" ? empty : text);

/** What is wrong with an answer, as a sentence for whoever typed it. */
const errorSentence = (error: ReviewError, language: Language): string => {
  const { problem, part, points } = error;
  const { errors, reject } = reviewWords[language];
  const title = part === undefined ? reject.reason : partTitle(part, language);
  switch (problem) {
    case "points":
      return points ? scoreErrorSentence(points, language) : "";
    case "reason-missing":
    case "reason-long":
      return errors[problem](title);
    case "choose":
    case "score":
    case "nothing-to-mend":
    case "reject-reason":
      return errors[problem];
  }
};
