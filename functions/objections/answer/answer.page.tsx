import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Objection } from "../../../schemas/objection.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { CheckboxField, ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { type AnsweredObjection, findings } from "../../nominations/objections/objections.rules.ts";
import { objectionWords } from "../../nominations/objections/objections.messages.ts";
import { ObjectionList } from "../../nominations/questions.page.tsx";
import type { TypedAnswer } from "./answer.rules.ts";
import { answerWords } from "./answer.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  /** Those that wait, the oldest first. */
  readonly open: readonly Objection[];
  readonly answered: readonly AnsweredObjection[];
  readonly typed?: TypedAnswer;
  readonly errors?: readonly ("answer" | "finding")[];
};

/** The oldest objection that waits, and the form that answers it; then what was answered before. */
export const AnswerObjectionsPage = (props: Props) => {
  const { frame, nomination, open, answered } = props;
  const { language } = frame;
  const words = answerWords[language];
  const errors = (props.errors ?? []).map((field) => ({ field, message: words.errors[field] }));
  const here = `/nominations/${nomination.id}`;
  const [first] = open;
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={errors} />
      {!first && (
        <Notice kind="done" title={words.none}>
          <p>{words.noneNext}</p>
          {answered.some(({ finding }) => finding === "founded") && <p>{words.foundedNext}</p>}
        </Notice>
      )}
      <PageHead
        title={words.title}
        over={`${nomination.nominee.name} · ${awardOf(nomination.award).name[language]}`}
        {...(first && { lead: words.lead })}
      />
      {first ? (
        <AnswerForm {...props} errors={errors} first={first} back={here} />
      ) : (
        <ButtonLink href={here}>{words.back}</ButtonLink>
      )}
      {answered.length > 0 && (
        <section aria-labelledby="answered">
          <h2 id="answered">{words.answered}</h2>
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

const AnswerForm = ({ frame, open, first, typed, errors, back }: FormProps) => {
  const { language } = frame;
  const words = answerWords[language];
  const shared = { language, errors };
  return (
    <section aria-labelledby="objection">
      <h2 id="objection">{words.waiting(open.length)}</h2>
      <p class="as-typed">{first.text}</p>
      <p class="hint">
        {words.from(first.name, first.email, dateAndTime(first.at, language))}. {words.secret}
      </p>
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.act}
        values={{ shown: String(first.number) }}
        back={{ href: back, label: words.back }}
      >
        <RadioGroup
          {...shared}
          name="finding"
          label={words.finding}
          value={typed?.finding}
          options={findings.map((value) => ({
            value,
            label: objectionWords[language].findings[value],
            hint: value === "vague" ? words.vagueHint : words.openHint,
          }))}
        />
        <TextArea
          {...shared}
          name="answer"
          label={words.answer}
          hint={words.answerHint}
          value={typed?.answer}
        />
        {open.length > 1 && (
          <CheckboxField
            language={language}
            name="all"
            label={words.all(open.length)}
            checked={typed?.all ?? false}
          />
        )}
      </ConfirmStep>
    </section>
  );
};
