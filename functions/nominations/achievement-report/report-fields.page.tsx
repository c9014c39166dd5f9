import { TextField } from "#functions/platform/components/forms/field.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { formatFigure, parseNumber, reportNumberField } from "#functions/platform/pure/number-input.ts";
import type { OutlineFigure, ReportOutline } from "#schemas/catalogue/documents/outline-parts.ts";
import type { AchievementReportInput } from "#schemas/nominations/achievement-report.ts";
import type { Language } from "#schemas/primitives.ts";
import { describeMessages } from "./describe.messages.ts";
import { figureFieldName, parseReportedFigures } from "./reported-figures.rules.ts";

/** Props of the achievement report fields: the outline, the answers so far and the form. */
export type ReportFieldsProps = {
  readonly outline: ReportOutline;
  readonly answers: AchievementReportInput;
  readonly form: FormState;
};

type Props = ReportFieldsProps;

/** Renders each figure's fields for the report year and the year before, with the change or the reason for asking. */
export function ReportFigures(props: Props) {
  const { language } = usePageContext();
  const { outline, answers } = props;
  return parseReportedFigures(outline, answers.figures).map(({ figure, change }) => (
    <fieldset class="field" aria-describedby={figure.tieBreakHint && `${figure.key}-why`}>
      <legend>
        {figure.label[language]} ({figure.unit[language]})
        {!figure.required && <span class="optional"> {describeMessages[language].ifAny}</span>}
      </legend>
      <div class="choices inline">
        <YearField {...props} figure={figure} year="now" />
        {!figure.tieBreakHint && <YearField {...props} figure={figure} year="before" />}
      </div>
      {figure.tieBreakHint && (
        <p class="hint" id={`${figure.key}-why`}>
          {figure.tieBreakHint[language]}
        </p>
      )}
      {change !== undefined && change > minChangePercent && change < maxChangePercent && (
        <p class="hint">{formatChange(change, language)}</p>
      )}
    </fieldset>
  ));
}

function formatChange(change: number, language: Language): string {
  const messages = describeMessages[language];
  if (change === 0) return messages.same;

  const percent = formatFigure(Math.abs(change), language);
  return change > 0 ? messages.rise(percent) : messages.fall(percent);
}

/** Changes outside these bounds, in percent, suggest a typing mistake and are not shown. */
const minChangePercent = -98;
const maxChangePercent = 1_000;

type YearProps = Props & { readonly figure: OutlineFigure; readonly year: "before" | "now" };

function formatParsedValue(text: string, figure: OutlineFigure, language: Language): string | undefined {
  const parsed = parseNumber(text, reportNumberField(figure));
  return parsed.kind === "number" ? `${formatFigure(parsed.value, language)} ${figure.unit[language]}` : undefined;
}

function YearField({ answers, form, figure, year }: YearProps) {
  const { language } = usePageContext();
  return (
    <TextField
      name={figureFieldName(figure.key, year)}
      label={describeMessages[language].ofYear(year === "now" ? answers.year : answers.year - 1)}
      value={answers.figures[figure.key]?.[year]}
      understood={formatParsedValue(answers.figures[figure.key]?.[year] ?? "", figure, language)}
      errors={form.errors}
      width="short"
      inputmode={figure.money ? "decimal" : "numeric"}
      maxlength={60}
    />
  );
}
