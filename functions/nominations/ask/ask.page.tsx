import type { Nomination } from "../../../schemas/nomination.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { QuestionList } from "../questions.page.tsx";
import type { Question } from "./questions.rules.ts";
import { questionWords } from "./questions.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly unit: string;
  readonly back: string;
  readonly questions: readonly Question[];
  readonly said?: "asked" | "nobody" | undefined;
  readonly typed?: string;
  readonly wrong?: boolean;
};

/** For whoever appraises: a question to the unit, and what it was asked before. */
export const AskPage = (props: Props) => {
  const { frame, nomination, unit, back, questions, said, typed, wrong = false } = props;
  const { language } = frame;
  const words = questionWords[language];
  const errors = wrong ? [{ field: "question", message: words.errors.question }] : [];
  return (
    <Layout frame={frame} title={words.askTitle}>
      <ErrorSummary language={language} errors={errors} />
      {said && (
        <Notice kind={said === "asked" ? "done" : "warning"} title={words[`${said}Title`]}>
          <p>{words[said]}</p>
        </Notice>
      )}
      <PageHead title={words.askTitle} over={nomination.nominee.name} lead={words.askLead(unit)} />
      {questions.length > 0 && <QuestionList language={language} questions={questions} />}
      {nomination.state === "in-stage" ? (
        <ConfirmStep
          frame={frame}
          action={pathOf(frame)}
          act={words.askAct}
          back={{ href: back, label: words.back }}
        >
          <TextArea
            language={language}
            name="question"
            label={words.question}
            hint={words.questionHint}
            value={typed}
            errors={errors}
            rows={4}
          />
        </ConfirmStep>
      ) : (
        <p>
          {words.over} <a href={back}>{words.back}</a>
        </p>
      )}
    </Layout>
  );
};
