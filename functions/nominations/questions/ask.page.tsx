import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { QuestionList } from "../dossier/view/questions.page.tsx";
import type { unitQuestionForm } from "./ask-forms.rules.ts";
import { questionMessages } from "./questions.messages.ts";
import type { Question } from "./questions.rules.ts";

type Props = {
  readonly nomination: Nomination;
  readonly unit: string;
  readonly back: string;
  readonly questions: readonly Question[];
  readonly notice?: "asked" | "nobody" | undefined;
  readonly form: StateOf<typeof unitQuestionForm>;
};

/** Renders the form on which a reviewer asks the unit a question, with the earlier questions. */
export function AskUnitPage(props: Props) {
  const pageContext = usePageContext();
  const { nomination, unit, back, questions, notice, form } = props;
  const { language } = pageContext;
  const messages = questionMessages[language];
  return (
    <Layout title={messages.askTitle}>
      <FormProblems form={form} />
      {notice && (
        <Notice kind={notice === "asked" ? "done" : "warning"} title={messages[`${notice}Title`]}>
          <p>{messages[notice]}</p>
        </Notice>
      )}
      <PageHead title={messages.askTitle} caption={labelNominee(nomination.nominee)} lead={messages.askLead(unit)} />
      {questions.length > 0 && <QuestionList questions={questions} />}
      {nomination.state === "in-stage" ? (
        <ConfirmStep
          action={pagePathname(pageContext)}
          submitLabel={messages.askAct}
          back={{ href: back, label: messages.back }}
        >
          <FormFields form={form} />
        </ConfirmStep>
      ) : (
        <p>
          {messages.over} <a href={back}>{messages.back}</a>
        </p>
      )}
    </Layout>
  );
}
