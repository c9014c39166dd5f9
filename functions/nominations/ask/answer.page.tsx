import type { Nomination } from "../../../schemas/nomination.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { QuestionList } from "../questions.page.tsx";
import type { Question } from "./questions.rules.ts";
import { questionMessages } from "./questions.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  readonly questions: readonly Question[];
  readonly done: boolean;
  /** A submitted answer that failed validation, and the number of its question. */
  readonly invalidAnswer?: { readonly to: number; readonly answer: string };
};

/** Renders a unit's open questions, each with an answer field, followed by the answered ones. */
export const AnswerQuestionsPage = ({
  pageContext,
  nomination,
  questions,
  done,
  invalidAnswer,
}: Props) => {
  const { language } = pageContext;
  const messages = questionMessages[language];
  const openQuestions =
    nomination.state === "closed" ? [] : questions.filter(({ answer }) => !answer);
  const answered = questions.filter(({ answer }) => answer);
  const errors = invalidAnswer
    ? [{ field: `answer-${invalidAnswer.to}`, message: messages.errors.answer }]
    : [];
  return (
    <Layout pageContext={pageContext} title={messages.answerTitle}>
      <ErrorSummary language={language} errors={errors} />
      {done && (
        <Notice kind="done" title={messages.answeredTitle}>
          {openQuestions.length === 0 && <p>{messages.answered}</p>}
        </Notice>
      )}
      <PageHead
        title={messages.answerTitle}
        caption={nomination.nominee.name}
        lead={openQuestions.length > 0 ? messages.answerLead : messages.nothingOpen}
      />
      {openQuestions.map(({ number, text, from, at }) => (
        <ConfirmStep
          pageContext={pageContext}
          action={pagePathname(pageContext)}
          submitLabel={messages.answerAct}
          values={{ to: String(number) }}
        >
          <h2 class="as-typed">{text}</h2>
          <p class="hint">{messages.askedBy(from, formatDateTime(at, language))}</p>
          <TextArea
            language={language}
            name={`answer-${number}`}
            label={messages.answer}
            value={invalidAnswer?.to === number ? invalidAnswer.answer : ""}
            errors={errors}
            rows={4}
          />
        </ConfirmStep>
      ))}
      {answered.length > 0 && <QuestionList language={language} questions={answered} />}
    </Layout>
  );
};
