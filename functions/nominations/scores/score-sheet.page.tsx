import type { Child } from "hono/jsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { fieldAriaAttributes, FieldMessage } from "#functions/platform/components/forms/field.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import { scoreRules } from "#schemas/catalogue/votes/score-rules.ts";
import type { Criterion } from "#schemas/nominations/scale.ts";
import { sum } from "#schemas/values/sum.ts";
import { scoreMessages } from "./scores.messages.ts";

/** Counts the empty criteria in one line, which leads to the first. A long scale would list screens of them. */
export function SheetProblems({ form }: { readonly form: FormState }) {
  const { errors, input, language } = form;
  const empty = errors.filter(({ field }) => field.startsWith("points-") && (input.get(field) ?? "").trim() === "");
  const [first] = empty;
  if (!first || empty.length === 1) return <FormProblems form={form} />;

  const counted = { ...first, message: scoreMessages[language].errors.severalMissing(empty.length) };
  const others = errors.filter((error) => !empty.includes(error));
  return <FormProblems form={{ ...form, errors: [...others, counted] }} />;
}

/** The sheet of the self-score and the cross-check. Its children are `CriterionRow`s. */
export function CriterionList({ pointsTitle, children }: { readonly pointsTitle: string; readonly children?: Child }) {
  const { language } = usePageContext();
  return (
    <div class="criteria">
      <p class="facts">
        <span>{scoreMessages[language].criterionShort}</span> <span>{pointsTitle}</span>
      </p>
      {children}
    </div>
  );
}

type InputProps = {
  readonly form: FormState;
  readonly criterion: Criterion;
  /** With one of these, points.js reveals the reason's field. */
  readonly pointsNeedingReason?: readonly number[] | undefined;
};

type RowProps = InputProps & {
  readonly number: number;
  /** The lines under the criterion's name. */
  readonly facts: Child;
  /** The optional fields. */
  readonly children?: Child;
};

export function CriterionRow({ number, facts, children, ...input }: RowProps) {
  const { form, criterion } = input;
  const name = `points-${criterion.id}`;
  return (
    <div class="criterion" role="group" aria-labelledby={`${name}-title`}>
      <div class="criterion-head">
        <div>
          <label for={name}>
            <strong id={`${name}-title`}>{`${number}. ${criterion.name}`}</strong>
            <span class="hidden">. {scoreMessages[form.language].most(criterion.most)}</span>
          </label>
          {facts}
        </div>
        <div class="out-of">
          <PointsInput {...input} />
          <span aria-hidden="true">/{criterion.most}</span>
        </div>
      </div>
      <FieldMessage name={name} label={criterion.name} errors={form.errors} />
      {children}
    </div>
  );
}

/** Unlike `FormField`, it does not repeat the number as it was understood, which would break the row. */
export function PointsInput({ form: { input, errors }, criterion, pointsNeedingReason }: InputProps) {
  const name = `points-${criterion.id}`;
  return (
    <input
      id={name}
      name={name}
      type="text"
      inputmode="decimal"
      value={input.get(name) ?? ""}
      data-most={criterion.most}
      data-needs-reason={pointsNeedingReason?.join(" ")}
      {...fieldAriaAttributes({ name, label: criterion.name, errors })}
    />
  );
}

type PanelProps = {
  readonly criterionCount: number;
  readonly savedPoints: readonly number[];
  /** Says what the total is while no script keeps it current. */
  readonly caption: string;
  readonly buttonLabel: string;
};

/** Keeps the total and the button in view. points.js replaces the saved total with the running one. */
export function TotalPanel({ criterionCount, savedPoints, caption, buttonLabel }: PanelProps) {
  const { language } = usePageContext();
  const messages = scoreMessages[language];
  const total = sum(savedPoints);
  return (
    <div class="submit-panel">
      <div>
        <p class="facts" data-progress={messages.progress("#", criterionCount)}>
          {caption}
        </p>
        <strong>
          <output>{savedPoints.length === 0 ? "–" : formatFigure(total, language)}</output>/{messages.fullPoints}
        </strong>
        <svg class="meter" viewBox={`0 0 ${scoreRules.totalPoints} 1`} preserveAspectRatio="none" aria-hidden="true">
          <rect width={total} height={1} />
        </svg>
      </div>
      <Button>{buttonLabel}</Button>
    </div>
  );
}
