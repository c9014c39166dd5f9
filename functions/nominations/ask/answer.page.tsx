import type { Nomination } from "../../../schemas/nomination.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { QuestionList } from "../questions.page.tsx";
import type { Question } from "./questions.rules.ts";
import { questionWords } from "./questions.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly questions: readonly Question[];
  readonly done: boolean;
  /** An answer that cannot be taken as it is. */
  readonly wrong?: { readonly to: number; readonly answer: string };
};

/** For an officer of the unit: what was asked, a field for each answer, and what was answered before. */
export const AnswerPage = ({ frame, nomination, questions, done, wrong }: Props) => {
  const { language } = frame;
  const words = questionWords[language];
  const open = nomination.state === "closed" ? [] : questions.filter(({ answer }) => !answer);
  const answered = questions.filter(({ answer }) => answer);
  const errors = wrong ? [{ field: `answer-${wrong.to}`, message: words.errors.answer }] : [];
  return (
    <Layout frame={frame} title={words.answerTitle}>
      <ErrorSummary language={language} errors={errors} />
      {done && (
        <Notice kind="done" title={words.answeredTitle}>
          {open.length === 0 && <p>{words.answered}</p>}
        </Notice>
      )}
      <PageHead
        title={words.answerTitle}
        over={nomination.nominee.name}
        lead={open.length > 0 ? words.answerLead : words.nothingOpen}
      />
      {open.map(({ number, text, from, at }) => (
        <ConfirmStep
          frame={frame}
          action={pathOf(frame)}
          act={words.answerAct}
          values={{ to: String(number) }}
        >
          <h2 class="as-typed">{text}</h2>
          <p class="hint">{words.askedBy(from, dateAndTime(at, language))}</p>
          <TextArea
            language={language}
            name={`answer-${number}`}
            label={words.answer}
            value={wrong?.to === number ? wrong.answer : ""}
            errors={errors}
            rows={4}
          />
        </ConfirmStep>
      ))}
      {answered.length > 0 && <QuestionList language={language} questions={answered} />}
    </Layout>
  );
};
