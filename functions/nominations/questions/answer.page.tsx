import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import { ConfirmStep } from "../../platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import { labelNominee } from "../../../schemas/rules/registry/namesakes.rules.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { QuestionList } from "../dossier/view/questions.page.tsx";
import type { Question } from "./questions.rules.ts";
import { questionMessages } from "./questions.messages.ts";
import { FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { FormState } from "../../platform/forms/form.rules.ts";
import { unitAnswerForm } from "./ask-forms.rules.ts";
import { TooLateNotice } from "../../platform/components/forms/kept-input.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";

type Props = {
  readonly nomination: Nomination;
  readonly questions: readonly Question[];
  readonly done: boolean;
  /** A different answer was just posted and was not recorded. */
  readonly tooLate?: boolean;
  /** A submitted answer that failed validation, and the number of its question. */
  readonly refused?: { readonly to: number; readonly form: FormState };
};

/** Renders a unit's open questions, each with an answer field, followed by the answered ones. */
export const AnswerQuestionsPage = ({
  nomination,
  questions,
  done,
  refused,
  tooLate = false,
}: Props) => {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = questionMessages[language];
  const openQuestions =
    nomination.state === "closed" ? [] : questions.filter(({ answer }) => !answer);
  const answered = questions.filter(({ answer }) => answer);
  return (
    <Layout title={messages.answerTitle}>
      {refused && <FormProblems form={refused.form} />}
      {tooLate && <TooLateNotice />}
      {done && (
        <Notice kind="done" title={messages.answeredTitle}>
          {openQuestions.length === 0 && <p>{messages.answered}</p>}
        </Notice>
      )}
      <PageHead
        title={messages.answerTitle}
        caption={labelNominee(nomination.nominee)}
        lead={openQuestions.length > 0 ? messages.answerLead : messages.nothingOpen}
      />
      {openQuestions.map(({ number, text, from, at }) => (
        <ConfirmStep
          action={pagePathname(pageContext)}
          submitLabel={messages.answerAct}
          values={{ to: String(number) }}
        >
          <h2 class="as-typed">{text}</h2>
          <p class="hint">{messages.askedBy(from, formatDateTime(at, language))}</p>
          <FormFields
            form={refused?.to === number ? refused.form : unitAnswerForm(language, number).blank()}
          />
        </ConfirmStep>
      ))}
      {answered.length > 0 && <QuestionList questions={answered} />}
    </Layout>
  );
};
