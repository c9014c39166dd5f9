import { consultRules } from "../../../schemas/catalogue/consult-rules.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { ConsultationList } from "../questions.page.tsx";
import type {
  OfficeConsultation,
  OfficeQuestionError,
  OfficeQuestionInput,
} from "./offices.rules.ts";
import { officeMessages } from "./offices.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  readonly back: string;
  readonly consulted: readonly OfficeConsultation[];
  readonly done: boolean;
  readonly formInput: OfficeQuestionInput;
  readonly errors?: readonly OfficeQuestionError[];
};

/**
 * Renders the form on which a reviewer asks an outside office a question, with the earlier
 * consultations.
 */
export const AskOfficePage = (props: Props) => {
  const { pageContext, nomination, back, consulted, done, formInput } = props;
  const { language } = pageContext;
  const messages = officeMessages[language];
  const errors = (props.errors ?? []).map(({ field, messageKey }) => ({
    field,
    message:
      messageKey === "until"
        ? messages.errors.until(consultRules.maxDays)
        : messages.errors[messageKey],
  }));
  const field = (name: keyof OfficeQuestionInput) => ({
    language,
    name,
    errors,
    label: messages[name],
    value: formInput[name],
  });
  return (
    <Layout pageContext={pageContext} title={messages.askTitle}>
      <ErrorSummary language={language} errors={errors} />
      {done && (
        <Notice kind="done" title={messages.askedTitle}>
          <p>{messages.asked}</p>
        </Notice>
      )}
      <PageHead
        title={messages.askTitle}
        caption={nomination.nominee.name}
        lead={messages.askLead}
      />
      {consulted.length > 0 && <ConsultationList language={language} consulted={consulted} />}
      {nomination.state === "in-stage" ? (
        <ConfirmStep
          pageContext={pageContext}
          action={pagePathname(pageContext)}
          submitLabel={messages.askAct}
          values={{ whom: "office" }}
          back={{ href: back, label: messages.back }}
        >
          <TextField {...field("office")} hint={messages.officeHint} maxlength={120} />
          <TextField {...field("email")} type="email" maxlength={200} />
          <TextArea {...field("question")} rows={5} />
          <TextField {...field("until")} type="date" width="medium" />
        </ConfirmStep>
      ) : (
        <p>
          {messages.over} <a href={back}>{messages.back}</a>
        </p>
      )}
    </Layout>
  );
};
