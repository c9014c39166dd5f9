import { FreezeKind, FreezeOutcome } from "../../../schemas/freeze.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import {
  ErrorSummary,
  type FieldError,
  TextArea,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { FreezeFacts } from "../../nominations/freeze-facts.page.tsx";
import { activeFreeze } from "../../nominations/freeze.rules.ts";
import { freezeMessages } from "../../nominations/freeze.messages.ts";
import {
  type FreezeActionName,
  type FreezeError,
  maxDocumentRefChars,
  type FreezeFormInput,
} from "./freeze.rules.ts";
import { freezeFormMessages } from "./freeze.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  /** Name of the person who froze the nomination, if it is frozen. */
  readonly markedBy: string;
  readonly formInput?: FreezeFormInput;
  readonly errors?: readonly FreezeError[];
  /** The submission was not applied, because the nomination changed after the form was shown. */
  readonly stale?: boolean;
};

/**
 * Renders the form that freezes a nomination or lifts its freeze. After a stale submission it also
 * shows the current state.
 */
export const FreezeNominationPage = (props: Props) => {
  const { pageContext, nomination, formInput, stale = false } = props;
  const { language } = pageContext;
  const messages = freezeFormMessages[language];
  const nominationPath = `/nominations/${nomination.id}`;
  const over = nomination.nominee.name;
  if (nomination.state === "closed" || nomination.state === "draft") {
    const { title, next } = messages.stale[nomination.state];
    return (
      <Layout pageContext={pageContext} title={title}>
        <PageHead title={title} caption={over} lead={next} />
        {formInput && <UnsavedInput language={language} formInput={formInput} />}
        <ButtonLink href={nominationPath}>{messages.back}</ButtonLink>
      </Layout>
    );
  }
  const frozen = activeFreeze(nomination);
  const act = frozen ? "lift" : "freeze";
  const { title, lead } = messages.pages[act];
  const errors = fieldErrors(props);
  const staleNotice = messages.stale[frozen ? "frozen" : "free"];
  return (
    <Layout pageContext={pageContext} title={title}>
      <ErrorSummary language={language} errors={errors} />
      {stale && (
        <Notice kind="warning" title={staleNotice.title}>
          <p>{staleNotice.next}</p>
        </Notice>
      )}
      {stale && formInput && <UnsavedInput language={language} formInput={formInput} />}
      <PageHead title={title} caption={over} lead={lead} />
      {frozen && <FreezeFacts language={language} frozen={frozen} by={props.markedBy} />}
      <FreezeForm {...props} act={act} errors={errors} />
    </Layout>
  );
};

type FormProps = Omit<Props, "errors"> & {
  readonly act: FreezeActionName;
  readonly errors: readonly FieldError[];
};

const FreezeForm = ({ pageContext, nomination, act, errors, formInput, stale }: FormProps) => {
  const { language } = pageContext;
  const messages = freezeFormMessages[language];
  const labels = freezeMessages[language];
  const value = stale === true ? undefined : formInput;
  return (
    <ConfirmStep
      pageContext={pageContext}
      action={pagePathname(pageContext)}
      submitLabel={messages.pages[act].act}
      values={{ act, shown: String(nomination.eventCount) }}
      back={{ href: `/nominations/${nomination.id}`, label: messages.back }}
    >
      {act === "freeze" ? (
        <>
          <RadioGroup
            language={language}
            name="kind"
            label={labels.kind}
            value={value?.kind}
            errors={errors}
            options={FreezeKind.options.map((kind) => ({ value: kind, label: labels.kinds[kind] }))}
          />
          <TextField
            language={language}
            name="paper"
            label={labels.paper}
            hint={messages.paperHint}
            value={value?.paper}
            errors={errors}
            maxlength={maxDocumentRefChars}
          />
        </>
      ) : (
        <RadioGroup
          language={language}
          name="outcome"
          label={labels.outcome}
          value={value?.outcome}
          errors={errors}
          options={FreezeOutcome.options.map((outcome) => ({
            value: outcome,
            label: labels.outcomes[outcome],
          }))}
        />
      )}
      <TextArea
        language={language}
        name="note"
        label={labels.note[act]}
        hint={messages.noteHint[act]}
        value={value?.note}
        errors={errors}
        rows={4}
      />
      <p>{messages.secret}</p>
      <p>{messages.pages[act].then}</p>
    </ConfirmStep>
  );
};

const UnsavedInput = ({
  language,
  formInput,
}: {
  readonly language: PageContext["language"];
  readonly formInput: FreezeFormInput;
}) => {
  const messages = freezeFormMessages[language];
  return (
    <section aria-labelledby="typed">
      <h2 id="typed">{messages.formInput}</h2>
      {formInput.paper !== "" && <p>{formInput.paper}</p>}
      <p class="as-typed">{formInput.note}</p>
    </section>
  );
};

const fieldErrors = ({ pageContext, errors = [] }: Props): FieldError[] => {
  const messages: Readonly<Record<string, Partial<Record<FreezeError["problem"], string>>>> =
    freezeFormMessages[pageContext.language].errors;
  return errors.map(({ field, problem }) => ({ field, message: messages[field]?.[problem] ?? "" }));
};
