import type { Figure, Outline } from "../../../schemas/catalogue/outlines.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { TypedReport } from "../../../schemas/typed-report.ts";
import { type FieldError, TextArea, TextField } from "../../platform/components/field.tsx";
import { figureText, parseNumber, reportField } from "../../platform/pure/typed-numbers.ts";
import { describeWords } from "./describe.messages.ts";
import { figureField, reportedFigures } from "./reported-figures.rules.ts";

/** The outline of a report and what was answered so far. */
export type ReportProps = {
  readonly outline: Outline;
  readonly answers: TypedReport;
  readonly errors: readonly FieldError[];
};

type Props = ReportProps & { readonly language: Language };

/** The questions of an outline, each with an example to go by. */
export const ReportTexts = ({ language, outline, answers, errors }: Props) =>
  outline.questions.map(({ key, ask, help, required }) => (
    <TextArea
      language={language}
      name={key}
      label={ask[language]}
      hint={help[language]}
      value={answers.texts[key]}
      errors={errors}
      rows={key === "achievements" ? 6 : 3}
      optional={!required}
    />
  ));

/** Each figure for the year and, beside it, the year before; below, how it has changed, or why it is asked. */
export const ReportFigures = (props: Props) => {
  const { language, outline, answers } = props;
  return reportedFigures(outline, answers.figures).map(({ figure, change }) => (
    <fieldset class="field" aria-describedby={figure.decides && `${figure.key}-why`}>
      <legend>
        {figure.label[language]} ({figure.unit[language]})
        {!figure.required && <span class="optional"> {describeWords[language].ifAny}</span>}
      </legend>
      <div class="choices inline">
        <YearField {...props} figure={figure} year="now" />
        {!figure.decides && <YearField {...props} figure={figure} year="before" />}
      </div>
      {figure.decides && (
        <p class="hint" id={`${figure.key}-why`}>
          {figure.decides[language]}
        </p>
      )}
      {change !== undefined && change > least && change < most && (
        <p class="hint">{changeInWords(change, language)}</p>
      )}
    </fieldset>
  ));
};

const changeInWords = (change: number, language: Language): string => {
  const words = describeWords[language];
  const percent = figureText(Math.abs(change), language);
  return change === 0 ? words.same : change > 0 ? words.rise(percent) : words.fall(percent);
};

/** Percent beyond which a figure is doubted, and its change says nothing. */
const least = -98;
const most = 1_000;

type YearProps = Props & { readonly figure: Figure; readonly year: "before" | "now" };

const understoodAs = (text: string, figure: Figure, language: Language): string | undefined => {
  const read = parseNumber(text, reportField(figure));
  return read.kind === "number"
    ? `${figureText(read.value, language)} ${figure.unit[language]}`
    : undefined;
};

const YearField = ({ language, answers, errors, figure, year }: YearProps) => (
  <TextField
    language={language}
    name={figureField(figure.key, year)}
    label={describeWords[language].ofYear(year === "now" ? answers.year : answers.year - 1)}
    value={answers.figures[figure.key]?.[year]}
    understood={understoodAs(answers.figures[figure.key]?.[year] ?? "", figure, language)}
    errors={errors}
    width="short"
    inputmode={figure.money ? "decimal" : "numeric"}
    maxlength={60}
  />
);
