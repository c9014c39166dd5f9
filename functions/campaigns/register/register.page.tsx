import { getAward } from "../../../schemas/catalogue/awards.ts";
import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { consentErrors, ConsentField } from "../../platform/components/consent.tsx";
import { ErrorSummary, type FieldError, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { Consent } from "../../platform/pure/consent.ts";
import { formatLongDate } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { fieldForUnit, formatFigure, parseNumber } from "../../platform/pure/number-input.ts";
import { numberMessages } from "../../platform/messages/numbers.messages.ts";
import {
  type PredefinedTarget,
  pledgedTitles,
  type PledgeFormError,
  type PledgeForm,
  type TargetInput,
} from "./register.rules.ts";
import { registerMessages } from "./register.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly person: Person;
  readonly pledge: Pledge | undefined;
  readonly form: PledgeForm;
  /**
   * Predefined targets, with the level that the cluster expects. The unit names any further targets
   * itself.
   */
  readonly predefined: readonly PredefinedTarget[];
  readonly errors?: readonly PledgeFormError[];
  /** Confirmation is required when the form is served with titles already ticked. */
  readonly consent: Consent;
};

/**
 * Renders the campaign registration form: the titles a unit aims for, its targets and the pledge to
 * sign.
 */
export const PledgeFormPage = (props: Props) => {
  const { pageContext, year, unit, person, pledge, form, predefined, consent, errors = [] } = props;
  const { language } = pageContext;
  const messages = registerMessages[language];
  const fieldErrors = errors.map(({ field, problem }) => {
    const target = form.targets.find((_, index) => field === `figure-${index}`);
    return {
      field,
      message: (target && ambiguityMessage(target, language)) ?? messages.errors[problem],
    };
  });
  const title = messages.title(year.year);
  const late = pledge?.late;
  const rowProps = { language, fieldErrors };
  const customTargets = form.targets.slice(predefined.length);
  return (
    <Layout pageContext={pageContext} title={title}>
      <ErrorSummary
        language={language}
        errors={[...fieldErrors, ...consentErrors(consent, language)]}
      />
      <PageHead
        title={title}
        caption={unit.name}
        lead={
          late
            ? messages.late(late.reason, late.by)
            : messages.lead(formatLongDate(year.until, language))
        }
      />
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.sign}
      >
        <CheckboxGroup
          language={language}
          name="titles"
          label={messages.titles}
          hint={messages.titlesHint}
          errors={fieldErrors}
          values={form.titles}
          options={pledgedTitles.map((code) => ({
            value: code,
            label: getAward(code).name[language],
          }))}
        />
        <h2>{messages.targets}</h2>
        <p class="hint">{messages.targetsHint}</p>
        {form.targets.slice(0, predefined.length).map((target, index) => (
          <PredefinedTargetField
            {...rowProps}
            target={target}
            index={index}
            expected={predefined[index]?.target}
          />
        ))}
        <details open={customTargets.some(({ name, figure }) => name !== "" || figure !== "")}>
          <summary>{messages.other}</summary>
          {customTargets.map((target, index) => (
            <CustomTargetFields {...rowProps} target={target} index={index + predefined.length} />
          ))}
        </details>
        <h2>{messages.pledge}</h2>
        <p class="as-typed">{year.pledge}</p>
        <TextField
          language={language}
          name="position"
          label={messages.position}
          hint={messages.positionHint}
          value={form.position}
          errors={fieldErrors}
          maxlength={200}
        />
        <p>{messages.signing(person.name)}</p>
        <ConsentField language={language} label={messages.choice} consent={consent} />
      </ConfirmStep>
    </Layout>
  );
};

/** Returns the clarifying question for an ambiguous figure, or undefined for any other input. */
const ambiguityMessage = (
  { figure, unit }: TargetInput,
  language: Language,
): string | undefined => {
  const parsed = parseNumber(figure, fieldForUnit(unit));
  return parsed.kind === "ambiguous"
    ? numberMessages[language][parsed.doubt](figure.trim(), parsed.spellings)
    : undefined;
};

const formatParsedFigure = (
  { figure, unit }: TargetInput,
  language: Language,
): string | undefined => {
  const parsed = parseNumber(figure, fieldForUnit(unit));
  return parsed.kind === "number"
    ? `${formatFigure(parsed.value, language)} ${unit}`.trim()
    : undefined;
};

type TargetProps = {
  readonly language: PageContext["language"];
  readonly fieldErrors: readonly FieldError[];
  readonly target: TargetInput;
  readonly index: number;
};

const PredefinedTargetField = ({
  language,
  fieldErrors,
  target: { name, unit, figure },
  index,
  expected,
}: TargetProps & { readonly expected: string | undefined }) => (
  <>
    <input type="hidden" name={`name-${index}`} value={name} />
    <input type="hidden" name={`unit-${index}`} value={unit} />
    <TextField
      language={language}
      name={`figure-${index}`}
      label={registerMessages[language].target(name, unit)}
      hint={expected === undefined ? undefined : registerMessages[language].expected(expected)}
      value={figure}
      understood={formatParsedFigure({ name, unit, figure }, language)}
      errors={fieldErrors}
      inputmode="decimal"
      width="medium"
      maxlength={30}
    />
  </>
);

const CustomTargetFields = ({ language, fieldErrors, target, index }: TargetProps) => {
  const messages = registerMessages[language];
  const field = (name: keyof TargetInput) => ({
    language,
    name: `${name}-${index}`,
    label: messages[name],
    value: target[name],
    errors: fieldErrors,
  });
  return (
    <>
      <TextField {...field("name")} hint={messages.nameHint} maxlength={200} />
      <TextField
        {...field("figure")}
        understood={formatParsedFigure(target, language)}
        inputmode="decimal"
        width="medium"
        maxlength={30}
      />
      <TextField {...field("unit")} width="medium" maxlength={60} />
    </>
  );
};
