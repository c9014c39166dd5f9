import {
  ConsultationsSection,
  PublicObjections,
  QuestionList,
} from "#functions/nominations/dossier/view/questions.page.tsx";
import { questionMessages } from "#functions/nominations/questions/questions.messages.ts";
import { awaitsAnswer } from "#functions/nominations/questions/questions.rules.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import { hasQuestionToAnswer, type NominationView } from "../status.rules.ts";
import { traceMessages } from "../trace/trace.messages.ts";

/** Renders a notice that links an officer to an unanswered question, if there is one. */
export function OpenQuestionNotice(view: NominationView) {
  const { language } = usePageContext();
  const { nomination } = view;
  const messages = questionMessages[language];
  return hasQuestionToAnswer(view) && nomination.state !== "returned" ? (
    <Notice kind="warning" title={messages.waitsTitle}>
      <ButtonLink href={routes.nominationQuestions(nomination.id)}>{messages.goOn}</ButtonLink>
    </Notice>
  ) : null;
}

/** Follows the reasons for a return, whose correction keeps the page's primary button. */
export function OpenQuestions({ nomination, questions }: NominationView) {
  const messages = questionMessages[usePageContext().language];
  return (
    <>
      <h3>{messages.waitsTitle}</h3>
      {questions.filter(awaitsAnswer).map(({ text }) => (
        <p class="as-typed">“{text}”</p>
      ))}
      <p>
        <a class="action" href={routes.nominationQuestions(nomination.id)}>
          {messages.goOn}
        </a>
      </p>
    </>
  );
}

/** Renders a nomination's questions, office consultations and objections, with links for reviewers to ask. */
export function QuestionsSection({ nomination, questions, consulted, objections, is, otherDeciders }: NominationView) {
  const { language } = usePageContext();
  const canAsk = !is.owner && (is.reviewer || is.desk) && nomination.state === "in-stage";
  const asked = [...questions, ...consulted];
  const count = asked.length + objections.length;
  if (count === 0 && !canAsk && !nomination.published) return null;

  const messages = questionMessages[language];
  const { folds } = traceMessages[language];
  const askUrl = routes.nominationQuestions(nomination.id);
  const objectionsUrl = is.desk && !otherDeciders ? routes.deskNominationObjections(nomination.id) : undefined;
  const openCount = asked.filter(awaitsAnswer).length;
  return (
    <Fold title={folds.opinions} result={folds.open(count, openCount)}>
      {(questions.length > 0 || canAsk) && (
        <section aria-labelledby="questions">
          <h2 id="questions">{messages.title}</h2>
          {questions.length > 0 && (
            <QuestionList questions={questions} fileUrl={(file) => routes.nominationFile(nomination.id, file)} />
          )}
          {canAsk && (
            <p class="action">
              <a href={askUrl}>{messages.ask}</a>
            </p>
          )}
        </section>
      )}
      <ConsultationsSection consulted={consulted} askAt={canAsk ? askUrl : undefined} />
      <PublicObjections objections={objections} published={nomination.published} readAt={objectionsUrl} />
    </Fold>
  );
}
