import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { ConsultationList } from "../dossier/view/questions.page.tsx";
import type { officeQuestionForm } from "./ask-forms.rules.ts";
import { officeMessages } from "./offices.messages.ts";
import type { OfficeConsultation } from "./offices.rules.ts";

type Props = {
  readonly nomination: Nomination;
  readonly back: string;
  readonly consulted: readonly OfficeConsultation[];
  readonly done: boolean;
  readonly form: StateOf<typeof officeQuestionForm>;
};

/** Renders the form on which a reviewer asks an outside office a question, with the earlier consultations. */
export function AskOfficePage(props: Props) {
  const pageContext = usePageContext();
  const { nomination, back, consulted, done, form } = props;
  const { language } = pageContext;
  const messages = officeMessages[language];
  return (
    <Layout title={messages.askTitle}>
      <FormProblems form={form} />
      {done && (
        <Notice kind="done" title={messages.askedTitle}>
          <p>{messages.asked}</p>
        </Notice>
      )}
      <PageHead title={messages.askTitle} caption={labelNominee(nomination.nominee)} lead={messages.askLead} />
      {consulted.length > 0 && <ConsultationList consulted={consulted} />}
      {nomination.state === "in-stage" ? (
        <ConfirmStep
          action={pagePathname(pageContext)}
          submitLabel={messages.askAct}
          values={{ whom: "office" }}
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
