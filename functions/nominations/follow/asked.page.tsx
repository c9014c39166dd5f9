import { ButtonLink } from "../../platform/components/button.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { ConsultedOffices, PublicObjections, QuestionList } from "../questions.page.tsx";
import { questionWords } from "../ask/questions.messages.ts";
import { mustAnswer, type NominationView } from "./standing.rules.ts";

/** Leads an officer to a question that waits for an answer. */
export const QuestionWaits = (view: NominationView) => {
  const { frame, nomination } = view;
  const words = questionWords[frame.language];
  return mustAnswer(view) ? (
    <Notice kind="warning" title={words.waitsTitle}>
      <ButtonLink href={`/nominations/${nomination.id}/questions`}>{words.goOn}</ButtonLink>
    </Notice>
  ) : null;
};

/** What the unit and other offices were asked, and for those who appraise the way to ask. */
export const Questions = ({ frame, nomination, questions, is, ...view }: NominationView) => {
  const { language } = frame;
  const { consulted, objections } = view;
  const words = questionWords[language];
  const mayAsk = !is.owner && (is.reviewer || is.desk) && nomination.state === "in-stage";
  const askAt = `/nominations/${nomination.id}/questions`;
  return (
    <>
      {(questions.length > 0 || mayAsk) && (
        <section aria-labelledby="questions">
          <h2 id="questions">{words.title}</h2>
          {questions.length > 0 && <QuestionList language={language} questions={questions} />}
          {mayAsk && (
            <p>
              <a href={askAt}>{words.ask}</a>
            </p>
          )}
        </section>
      )}
      <ConsultedOffices
        language={language}
        consulted={consulted}
        askAt={mayAsk ? askAt : undefined}
      />
      <PublicObjections
        language={language}
        objections={objections}
        published={nomination.published}
      />
    </>
  );
};
