import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { consentErrors, ConsentField } from "../../platform/components/consent.tsx";
import { ErrorSummary, type FieldError, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { Consent } from "../../platform/pure/consent.ts";
import { longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { fieldForUnit, figureText, parseNumber } from "../../platform/pure/typed-numbers.ts";
import { numberWords } from "../../platform/messages/numbers.messages.ts";
import {
  type AskedTarget,
  pledgedTitles,
  type RegisterError,
  type RegisterForm,
  type TypedTarget,
} from "./register.rules.ts";
import { registerWords } from "./register.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly person: Person;
  readonly pledge: Pledge | undefined;
  readonly form: RegisterForm;
  /** Targets whose name is given, and what the cluster asks for; the others are named by the unit. */
  readonly usual: readonly AskedTarget[];
  readonly errors?: readonly RegisterError[];
  /** Asked for when the form is served with titles already ticked. */
  readonly consent: Consent;
};

/** A unit registers: which titles it aims at, its targets, and the pledge to sign. */
export const RegisterPage = (props: Props) => {
  const { frame, year, unit, person, pledge, form, usual, consent, errors = [] } = props;
  const { language } = frame;
  const words = registerWords[language];
  const mistakes = errors.map(({ field, problem }) => {
    const target = form.targets.find((_, at) => field === `figure-${at}`);
    return { field, message: (target && queryAbout(target, language)) ?? words.errors[problem] };
  });
  const title = words.title(year.year);
  const late = pledge?.late;
  const row = { language, mistakes };
  const own = form.targets.slice(usual.length);
  return (
    <Layout frame={frame} title={title}>
      <ErrorSummary
        language={language}
        errors={[...mistakes, ...consentErrors(consent, language)]}
      />
      <PageHead
        title={title}
        over={unit.name}
        lead={late ? words.late(late.reason, late.by) : words.lead(longDate(year.until, language))}
      />
      <ConfirmStep frame={frame} action={pathOf(frame)} act={words.sign}>
        <CheckboxGroup
          language={language}
          name="titles"
          label={words.titles}
          hint={words.titlesHint}
          errors={mistakes}
          values={form.titles}
          options={pledgedTitles.map((code) => ({
            value: code,
            label: awardOf(code).name[language],
          }))}
        />
        <h2>{words.targets}</h2>
        <p class="hint">{words.targetsHint}</p>
        {form.targets.slice(0, usual.length).map((target, at) => (
          <UsualTarget {...row} target={target} at={at} asked={usual[at]?.target} />
        ))}
        <details open={own.some(({ name, figure }) => name !== "" || figure !== "")}>
          <summary>{words.other}</summary>
          {own.map((target, at) => (
            <OwnTarget {...row} target={target} at={at + usual.length} />
          ))}
        </details>
        <h2>{words.pledge}</h2>
        <p class="as-typed">{year.pledge}</p>
        <TextField
          language={language}
          name="position"
          label={words.position}
          hint={words.positionHint}
          value={form.position}
          errors={mistakes}
          maxlength={200}
        />
        <p>{words.signing(person.name)}</p>
        <ConsentField language={language} label={words.choice} consent={consent} />
      </ConfirmStep>
    </Layout>
  );
};

/** The question about a figure that has two meanings. */
const queryAbout = ({ figure, unit }: TypedTarget, language: Language): string | undefined => {
  const read = parseNumber(figure, fieldForUnit(unit));
  return read.kind === "ambiguous"
    ? numberWords[language][read.doubt](figure.trim(), read.spellings)
    : undefined;
};

const understoodAs = ({ figure, unit }: TypedTarget, language: Language): string | undefined => {
  const read = parseNumber(figure, fieldForUnit(unit));
  return read.kind === "number" ? `${figureText(read.value, language)} ${unit}`.trim() : undefined;
};

type TargetProps = {
  readonly language: Frame["language"];
  readonly mistakes: readonly FieldError[];
  readonly target: TypedTarget;
  readonly at: number;
};

const UsualTarget = ({
  language,
  mistakes,
  target: { name, unit, figure },
  at,
  asked,
}: TargetProps & { readonly asked: string | undefined }) => (
  <>
    <input type="hidden" name={`name-${at}`} value={name} />
    <input type="hidden" name={`unit-${at}`} value={unit} />
    <TextField
      language={language}
      name={`figure-${at}`}
      label={registerWords[language].target(name, unit)}
      hint={asked === undefined ? undefined : registerWords[language].asked(asked)}
      value={figure}
      understood={understoodAs({ name, unit, figure }, language)}
      errors={mistakes}
      inputmode="decimal"
      width="medium"
      maxlength={30}
    />
  </>
);

const OwnTarget = ({ language, mistakes, target, at }: TargetProps) => {
  const words = registerWords[language];
  const field = (name: keyof TypedTarget) => ({
    language,
    name: `${name}-${at}`,
    label: words[name],
    value: target[name],
    errors: mistakes,
  });
  return (
    <>
      <TextField {...field("name")} hint={words.nameHint} maxlength={200} />
      <TextField
        {...field("figure")}
        understood={understoodAs(target, language)}
        inputmode="decimal"
        width="medium"
        maxlength={30}
      />
      <TextField {...field("unit")} width="medium" maxlength={60} />
    </>
  );
};
