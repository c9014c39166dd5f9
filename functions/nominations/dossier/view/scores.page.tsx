import type { Child } from "hono/jsx";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormField } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Criterion } from "#schemas/nominations/scale.ts";
import type { ScoreLine, ScoreSheet } from "#schemas/nominations/scores.ts";
import type { Language } from "#schemas/primitives.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { getScaleMessages, scoreMessages } from "../../scores/scores.messages.ts";
import { type ScoreColumn, minDifferenceNeedingReason, sumScoreColumn } from "../../scores/scores.rules.ts";

type CriterionProps = {
  readonly criterion: Criterion;
  readonly number: number;
  readonly children?: Child;
};

/** Renders a scoring criterion and how it is measured, around the fields for its points. */
export function CriterionFields({ criterion, number, children }: CriterionProps) {
  const { language } = usePageContext();
  const messages = scoreMessages[language];
  const { name, most, unit, target, source } = criterion;
  const hints = [
    messages.most(most),
    messages.unit(unit),
    ...(target === undefined ? [] : [messages.target(target)]),
    messages.source(source),
  ];
  return (
    <fieldset class="field">
      <legend>{`${number}. ${name}`}</legend>
      <p class="hint">{hints.join(" · ")}</p>
      {children}
    </fieldset>
  );
}

type PointsFieldsProps = {
  readonly form: FormState;
  readonly lines: readonly ScoreLine[];
};

/** Renders the cross-checker's fields, each criterion next to the unit's own score. */
export function PointsFields({ form, lines }: PointsFieldsProps) {
  const { language, errors, input } = form;
  const messages = scoreMessages[language];
  return (
    <>
      {lines.map((line, index) => {
        const { criterion } = line;
        const reason = `reason-${criterion.id}`;
        return (
          <CriterionFields criterion={criterion} number={index + 1}>
            <p class="as-typed">{formatSelfScore(line, language)}</p>
            <FormField form={form} name={`points-${criterion.id}`} />
            <details open={errors.some(({ field }) => field === reason) || (input.get(reason) ?? "") !== ""}>
              <summary>{messages.reasonHint(minDifferenceNeedingReason(criterion))}</summary>
              <FormField form={form} name={reason} />
            </details>
          </CriterionFields>
        );
      })}
    </>
  );
}

function formatSelfScore({ self }: ScoreLine, language: Language): string {
  const messages = scoreMessages[language];
  return [
    `${messages.columns.self}: ${self.points ?? "–"}`,
    ...formatReached(self, language),
    ...(self.evidence === "" ? [] : [`${messages.evidence}: ${self.evidence}`]),
  ].join("\n");
}

const formatReached = ({ reached }: ScoreLine["self"], language: Language): readonly string[] =>
  reached === "" ? [] : [`${scoreMessages[language].reachedShort}: ${reached}`];

type TableProps = {
  readonly award: AwardCode;
  readonly sheet: Pick<ScoreSheet, "check" | "lines">;
  /** The dossier has never been submitted, so no cross-check was requested. */
  readonly draft?: boolean;
};

/** Renders the unit's, the cross-checker's and the appraiser's points side by side, with their reasons. */
export function ScoreTable({ award, sheet: { lines, check }, draft = false }: TableProps) {
  const { language } = usePageContext();
  const messages = scoreMessages[language];
  // On a phone each row becomes a card, so empty columns are left out.
  const columns = (["self", "checked", "appraised"] as const).filter(
    (column) => column === "self" || lines.some((line) => line[column]),
  );
  const totals = {
    self: formatTotal(lines, "self"),
    checked: formatTotal(lines, "checked"),
    appraised: formatTotal(lines, "appraised"),
  };
  return (
    <>
      <DataTable
        caption={getScaleMessages(language, award).tableTitle}
        captionHidden
        columns={[
          { key: "criterion", title: messages.criterion },
          ...columns.map((key) => ({ key, title: messages.columns[key] })),
        ]}
        rows={lines.map(({ criterion, self, checked, appraised }) => ({
          criterion: `${criterion.name} (${criterion.most})`,
          self: (
            <PointsCell
              points={self.points}
              reason={[...formatReached(self, language), self.evidence].filter(Boolean).join("; ")}
            />
          ),
          checked: <PointsCell {...checked} />,
          appraised: <PointsCell {...appraised} />,
        }))}
        total={{ criterion: messages.total, ...totals }}
      />
      {totals.checked === "–" && !draft && (
        <p class="hint">
          {check ? messages.unchecked(formatShortDate(toLocalDate(check.due))) : messages.nobodyChecks}
        </p>
      )}
    </>
  );
}

const formatTotal = (lines: readonly ScoreLine[], column: ScoreColumn) => sumScoreColumn(lines, column) ?? "–";

const PointsCell = ({
  points,
  reason = "",
}: {
  readonly points?: number | undefined;
  readonly reason?: string | undefined;
}) => (
  <>
    {points ?? "–"}
    {reason !== "" && <span class="facts">{reason}</span>}
  </>
);
