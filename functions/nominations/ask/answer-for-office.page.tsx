import { getAward } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { toLocalDate, formatLongDate } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { ConsultationList } from "../questions.page.tsx";
import {
  type OfficeConsultation,
  type OfficeAnswerInput,
  officeVerdicts,
} from "./offices.rules.ts";
import { officeMessages } from "./offices.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  readonly unit: string;
  readonly consultation: OfficeConsultation;
  readonly formInput?: OfficeAnswerInput;
  readonly errors?: readonly (keyof OfficeAnswerInput)[];
};

/**
 * Renders the form on which an outside office, without an account, gives its opinion on a nominee.
 */
export const AnswerForOfficePage = (props: Props) => {
  const { pageContext, nomination, unit, consultation, formInput } = props;
  const { language } = pageContext;
  const messages = officeMessages[language];
  const errors = (props.errors ?? []).map((field) => ({
    field,
    message: messages.answerErrors[field],
  }));
  const { nominee, province, award } = nomination;
  const fieldProps = { language, errors };
  return (
    <Layout pageContext={pageContext} title={messages.answerTitle}>
      <ErrorSummary {...fieldProps} />
      {consultation.answer && (
        <Notice kind="done" title={messages.answeredTitle}>
          <p>{messages.answered}</p>
        </Notice>
      )}
      <PageHead
        title={messages.answerTitle}
        lead={messages.answerLead(consultation.from, consultation.office)}
      />
      <SummaryList
        rows={[
          {
            label: messages.nominee,
            value: [nominee.name, nominee.position].filter(Boolean).join(", "),
          },
          { label: messages.award, value: getAward(award).name[language] },
          { label: messages.unit, value: `${unit}, ${province}` },
          ...(consultation.answer
            ? []
            : [
                { label: messages.asks, value: consultation.text },
                {
                  label: messages.due,
                  value: formatLongDate(toLocalDate(consultation.due), language),
                },
              ]),
        ]}
      />
      {consultation.answer ? (
        <ConsultationList language={language} consulted={[consultation]} />
      ) : (
        <ConfirmStep
          pageContext={pageContext}
          action={pagePathname(pageContext)}
          submitLabel={messages.answerAct}
        >
          <RadioGroup
            {...fieldProps}
            name="verdict"
            label={messages.verdict}
            value={formInput?.verdict}
            options={officeVerdicts.map((value) => ({
              value,
              label: messages.verdicts[value],
              more:
                value === "against" ? (
                  <TextArea
                    {...fieldProps}
                    name="what"
                    label={messages.what}
                    hint={messages.whatHint}
                    value={formInput?.what}
                    rows={4}
                  />
                ) : undefined,
            }))}
          />
          <TextField
            {...fieldProps}
            name="name"
            label={messages.name}
            value={formInput?.name}
            autocomplete="name"
            maxlength={120}
          />
          <TextField
            {...fieldProps}
            name="position"
            label={messages.position}
            value={formInput?.position}
            autocomplete="organization-title"
            maxlength={120}
          />
          <p class="hint">{messages.seen}</p>
        </ConfirmStep>
      )}
    </Layout>
  );
};
