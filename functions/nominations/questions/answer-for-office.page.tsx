import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { TooLateNotice } from "#functions/platform/components/forms/kept-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormField, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { formatDeadline } from "#functions/platform/messages/deadline.messages.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { withProvince } from "#schemas/values/province-name.ts";
import { ConsultationList } from "../dossier/view/questions.page.tsx";
import type { officeAnswerForm } from "./ask-forms.rules.ts";
import { officeMessages } from "./offices.messages.ts";
import type { OfficeConsultation } from "./offices.rules.ts";

type Props = {
  readonly nomination: Nomination;
  readonly unit: string;
  readonly consultation: OfficeConsultation;
  /** A different answer was just posted and was not recorded. */
  readonly tooLate?: boolean;
  readonly form: StateOf<typeof officeAnswerForm>;
};

/** Renders the form on which an outside office, without an account, gives its opinion on a nominee. */
export function AnswerForOfficePage(props: Props) {
  const pageContext = usePageContext();
  const { nomination, unit, consultation, form } = props;
  const { language } = pageContext;
  const messages = officeMessages[language];
  const { nominee, province, award } = nomination;
  return (
    <Layout title={messages.answerTitle}>
      <FormProblems form={form} />
      {props.tooLate === true && <TooLateNotice />}
      {consultation.answer && (
        <Notice kind="done" title={messages.answeredTitle}>
          <p>{messages.answered}</p>
        </Notice>
      )}
      <PageHead title={messages.answerTitle} lead={messages.answerLead(consultation.from, consultation.office)} />
      <SummaryList
        rows={[
          {
            label: messages.nominee,
            value: [nominee.name, nominee.position].filter(Boolean).join(", "),
          },
          { label: messages.award, value: getAward(award).name[language] },
          { label: messages.unit, value: withProvince(unit, province) },
          ...(consultation.answer
            ? []
            : [
                { label: messages.asks, value: consultation.text },
                {
                  label: messages.due,
                  value: formatDeadline(consultation.due, pageContext),
                },
              ]),
        ]}
      />
      {consultation.answer ? (
        <ConsultationList consulted={[consultation]} />
      ) : (
        <ConfirmStep action={pagePathname(pageContext)} submitLabel={messages.answerAct}>
          <FormField form={form} name="verdict" more={{ against: <FormField form={form} name="what" /> }} />
          <FormField form={form} name="name" />
          <FormField form={form} name="position" />
          <p class="hint">{messages.seen}</p>
        </ConfirmStep>
      )}
    </Layout>
  );
}
