import type { Child } from "hono/jsx";
import type { Language } from "../../schemas/primitives.ts";
import type { Criterion } from "../../schemas/scale.ts";
import type { GivenPoints, ScoreLine, ScoreSheet } from "../../schemas/scores.ts";
import { DataTable } from "../platform/components/data-table.tsx";
import { type FieldError, TextArea, TextField } from "../platform/components/field.tsx";
import { dayOf, shortDate } from "../../schemas/values/dates.ts";
import { type Column, explainedFrom, totalOf } from "./scores/scores.rules.ts";
import { scoreWords } from "./scores/scores.messages.ts";

type CriterionProps = {
  readonly language: Language;
  readonly criterion: Criterion;
  readonly number: number;
  readonly children?: Child;
};

/** A criterion with how it is counted, and the fields for its points. */
export const CriterionFields = ({ language, criterion, number, children }: CriterionProps) => {
  const words = scoreWords[language];
  const { name, most, unit, target, source } = criterion;
  const about = [
    words.most(most),
    words.unit(unit),
    ...(target === undefined ? [] : [words.target(target)]),
    words.source(source),
  ];
  return (
    <fieldset class="field">
      <legend>{`${number}. ${name}`}</legend>
      <p class="hint">{about.join(" · ")}</p>
      {children}
    </fieldset>
  );
};

type GivingProps = {
  readonly language: Language;
  readonly lines: readonly ScoreLine[];
  readonly column: Exclude<Column, "self">;
  readonly typed: (field: string) => string | undefined;
  readonly errors: readonly FieldError[];
};

/**
 * Points for each criterion, beside what others gave. An appraiser begins with theirs; whoever checks counts anew,
 * because a number that stands there already would only be nodded at.
 */
export const GivenFields = ({ language, lines, column, typed, errors }: GivingProps) => {
  const words = scoreWords[language];
  return (
    <>
      {lines.map((line, at) => {
        const { criterion, self, checked } = line;
        const before = column === "appraised" ? (checked ?? self).points : undefined;
        const shared = { language, errors };
        const reason = `reason-${criterion.id}`;
        return (
          <CriterionFields language={language} criterion={criterion} number={at + 1}>
            <p class="as-typed">{ownWords(line, language)}</p>
            {column === "appraised" && checked && (
              <p class="as-typed">{`${words.columns.checked}: ${givenWords(checked)}`}</p>
            )}
            <TextField
              {...shared}
              name={`points-${criterion.id}`}
              label={words.columns[column]}
              value={typed(`points-${criterion.id}`) ?? String(before ?? "")}
              inputmode="numeric"
              maxlength={3}
              width="short"
            />
            <details
              open={errors.some(({ field }) => field === reason) || (typed(reason) ?? "") !== ""}
            >
              <summary>{words.reasonHint(explainedFrom(criterion))}</summary>
              <TextArea
                {...shared}
                name={reason}
                label={words.reason}
                value={typed(reason)}
                rows={2}
              />
            </details>
          </CriterionFields>
        );
      })}
      {column === "appraised" && (
        <p>{words.totals(total(lines, "self"), total(lines, "checked"))}</p>
      )}
    </>
  );
};

const ownWords = ({ self }: ScoreLine, language: Language): string => {
  const words = scoreWords[language];
  return [
    `${words.columns.self}: ${self.points ?? "–"}`,
    ...reachedWords(self, language),
    ...(self.evidence === "" ? [] : [`${words.evidence}: ${self.evidence}`]),
  ].join("\n");
};

const reachedWords = ({ reached }: ScoreLine["self"], language: Language): readonly string[] =>
  reached === "" ? [] : [`${scoreWords[language].reachedShort}: ${reached}`];

const givenWords = ({ points, reason }: GivenPoints): string =>
  reason === undefined ? String(points) : `${points}. ${reason}`;

type TableProps = {
  readonly language: Language;
  readonly sheet: Pick<ScoreSheet, "check" | "lines">;
  /** It was never sent in, so nobody could be asked to check it. */
  readonly draft?: boolean;
};

/** What the unit, another alliance and the appraiser gave, side by side, with every reason. */
export const ScoreTable = ({ language, sheet: { lines, check }, draft = false }: TableProps) => {
  const words = scoreWords[language];
  // On a phone every line is a card: a column that nobody has begun is left out.
  const columns = (["self", "checked", "appraised"] as const).filter(
    (column) => column === "self" || lines.some((line) => line[column]),
  );
  const totals = {
    self: total(lines, "self"),
    checked: total(lines, "checked"),
    appraised: total(lines, "appraised"),
  };
  return (
    <>
      <DataTable
        caption={words.tableTitle}
        captionHidden
        columns={[
          { key: "criterion", title: words.criterion },
          ...columns.map((key) => ({ key, title: words.columns[key] })),
        ]}
        rows={lines.map(({ criterion, self, checked, appraised }) => ({
          criterion: `${criterion.name} (${criterion.most})`,
          self: (
            <Given
              points={self.points}
              reason={[...reachedWords(self, language), self.evidence].filter(Boolean).join("; ")}
            />
          ),
          checked: <Given {...checked} />,
          appraised: <Given {...appraised} />,
        }))}
        total={{ criterion: words.total, ...totals }}
      />
      {totals.checked === "–" && !draft && (
        <p class="hint">
          {check ? words.unchecked(shortDate(dayOf(check.due))) : words.nobodyChecks}
        </p>
      )}
    </>
  );
};

const total = (lines: readonly ScoreLine[], column: Column) => totalOf(lines, column) ?? "–";

const Given = ({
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
