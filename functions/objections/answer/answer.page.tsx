import { getAward } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Objection } from "../../../schemas/objection.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { CheckboxField, ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import {
  type AnsweredObjection,
  objectionFindings,
} from "../../nominations/objections/objections.rules.ts";
import { objectionMessages } from "../../nominations/objections/objections.messages.ts";
import { ObjectionList } from "../../nominations/questions.page.tsx";
import type { ObjectionAnswerForm } from "./answer.rules.ts";
import { objectionAnswerMessages } from "./answer.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  /** Unanswered objections, oldest first. */
  readonly open: readonly Objection[];
  readonly answered: readonly AnsweredObjection[];
  readonly formInput?: ObjectionAnswerForm;
  readonly errors?: readonly ("answer" | "finding")[];
};

/**
 * Renders the oldest unanswered objection with its answer form, followed by the answered
 * objections.
 */
export const AnswerObjectionsPage = (props: Props) => {
  const { pageContext, nomination, open, answered } = props;
  const { language } = pageContext;
  const messages = objectionAnswerMessages[language];
  const errors = (props.errors ?? []).map((field) => ({ field, message: messages.errors[field] }));
  const nominationUrl = `/nominations/${nomination.id}`;
  const [first] = open;
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={errors} />
      {!first && (
        <Notice kind="done" title={messages.none}>
          <p>{messages.noneNext}</p>
          {answered.some(({ finding }) => finding === "founded") && <p>{messages.foundedNext}</p>}
        </Notice>
      )}
      <PageHead
        title={messages.title}
        caption={`${nomination.nominee.name} · ${getAward(nomination.award).name[language]}`}
        {...(first && { lead: messages.lead })}
      />
      {first ? (
        <AnswerForm {...props} errors={errors} first={first} back={nominationUrl} />
      ) : (
        <ButtonLink href={nominationUrl}>{messages.back}</ButtonLink>
      )}
      {answered.length > 0 && (
        <section aria-labelledby="answered">
          <h2 id="answered">{messages.answered}</h2>
          <ObjectionList language={language} objections={answered} />
        </section>
      )}
    </Layout>
  );
};

type FormProps = Omit<Props, "errors"> & {
  readonly errors: readonly { readonly field: string; readonly message: string }[];
  readonly first: Objection;
  readonly back: string;
};

const AnswerForm = ({ pageContext, open, first, formInput, errors, back }: FormProps) => {
  const { language } = pageContext;
  const messages = objectionAnswerMessages[language];
  const shared = { language, errors };
  return (
    <section aria-labelledby="objection">
      <h2 id="objection">{messages.waiting(open.length)}</h2>
      <p class="as-typed">{first.text}</p>
      <p class="hint">
        {messages.from(first.name, first.email, formatDateTime(first.at, language))}.{" "}
        {messages.secret}
      </p>
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
        values={{ shown: String(first.number) }}
        back={{ href: back, label: messages.back }}
      >
        <RadioGroup
          {...shared}
          name="finding"
          label={messages.finding}
          value={formInput?.finding}
          options={objectionFindings.map((value) => ({
            value,
            label: objectionMessages[language].findings[value],
            hint: value === "vague" ? messages.vagueHint : messages.openHint,
          }))}
        />
        <TextArea
          {...shared}
          name="answer"
          label={messages.answer}
          hint={messages.answerHint}
          value={formInput?.answer}
        />
        {open.length > 1 && (
          <CheckboxField
            language={language}
            name="all"
            label={messages.all(open.length)}
            checked={formInput?.all ?? false}
          />
        )}
      </ConfirmStep>
    </section>
  );
};
