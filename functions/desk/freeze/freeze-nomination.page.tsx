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
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { FreezeFacts } from "../../nominations/freeze-facts.page.tsx";
import { freezeOf } from "../../nominations/freeze.rules.ts";
import { freezeWords } from "../../nominations/freeze.messages.ts";
import {
  type FreezeActName,
  type FreezeError,
  longestPaper,
  type TypedFreeze,
} from "./freeze.rules.ts";
import { freezeFormWords } from "./freeze.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  /** Who marked it, where it is frozen. */
  readonly markedBy: string;
  readonly typed?: TypedFreeze;
  readonly errors?: readonly FreezeError[];
  /** Nothing was done with what was typed, because it stands otherwise than when the form was shown. */
  readonly stale?: boolean;
};

/** Freezes a nomination, or lets a frozen one go on; after a stale form it says what stands now. */
export const FreezeNominationPage = (props: Props) => {
  const { frame, nomination, typed, stale = false } = props;
  const { language } = frame;
  const words = freezeFormWords[language];
  const here = `/nominations/${nomination.id}`;
  const over = nomination.nominee.name;
  if (nomination.state === "closed" || nomination.state === "draft") {
    const { title, next } = words.stale[nomination.state];
    return (
      <Layout frame={frame} title={title}>
        <PageHead title={title} over={over} lead={next} />
        {typed && <Typed language={language} typed={typed} />}
        <ButtonLink href={here}>{words.back}</ButtonLink>
      </Layout>
    );
  }
  const frozen = freezeOf(nomination);
  const act = frozen ? "lift" : "freeze";
  const { title, lead } = words.pages[act];
  const errors = fieldErrors(props);
  const said = words.stale[frozen ? "frozen" : "free"];
  return (
    <Layout frame={frame} title={title}>
      <ErrorSummary language={language} errors={errors} />
      {stale && (
        <Notice kind="warning" title={said.title}>
          <p>{said.next}</p>
        </Notice>
      )}
      {stale && typed && <Typed language={language} typed={typed} />}
      <PageHead title={title} over={over} lead={lead} />
      {frozen && <FreezeFacts language={language} frozen={frozen} by={props.markedBy} />}
      <Form {...props} act={act} errors={errors} />
    </Layout>
  );
};

type FormProps = Omit<Props, "errors"> & {
  readonly act: FreezeActName;
  readonly errors: readonly FieldError[];
};

const Form = ({ frame, nomination, act, errors, typed, stale }: FormProps) => {
  const { language } = frame;
  const words = freezeFormWords[language];
  const marks = freezeWords[language];
  const value = stale === true ? undefined : typed;
  return (
    <ConfirmStep
      frame={frame}
      action={pathOf(frame)}
      act={words.pages[act].act}
      values={{ act, shown: String(nomination.eventCount) }}
      back={{ href: `/nominations/${nomination.id}`, label: words.back }}
    >
      {act === "freeze" ? (
        <>
          <RadioGroup
            language={language}
            name="kind"
            label={marks.kind}
            value={value?.kind}
            errors={errors}
            options={FreezeKind.options.map((kind) => ({ value: kind, label: marks.kinds[kind] }))}
          />
          <TextField
            language={language}
            name="paper"
            label={marks.paper}
            hint={words.paperHint}
            value={value?.paper}
            errors={errors}
            maxlength={longestPaper}
          />
        </>
      ) : (
        <RadioGroup
          language={language}
          name="outcome"
          label={marks.outcome}
          value={value?.outcome}
          errors={errors}
          options={FreezeOutcome.options.map((one) => ({ value: one, label: marks.outcomes[one] }))}
        />
      )}
      <TextArea
        language={language}
        name="note"
        label={marks.note[act]}
        hint={words.noteHint[act]}
        value={value?.note}
        errors={errors}
        rows={4}
      />
      <p>{words.secret}</p>
      <p>{words.pages[act].then}</p>
    </ConfirmStep>
  );
};

const Typed = ({
  language,
  typed,
}: {
  readonly language: Frame["language"];
  readonly typed: TypedFreeze;
}) => {
  const words = freezeFormWords[language];
  return (
    <section aria-labelledby="typed">
      <h2 id="typed">{words.typed}</h2>
      {typed.paper !== "" && <p>{typed.paper}</p>}
      <p class="as-typed">{typed.note}</p>
    </section>
  );
};

const fieldErrors = ({ frame, errors = [] }: Props): FieldError[] => {
  const words: Readonly<Record<string, Partial<Record<FreezeError["problem"], string>>>> =
    freezeFormWords[frame.language].errors;
  return errors.map(({ field, problem }) => ({ field, message: words[field]?.[problem] ?? "" }));
};
