import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { ScoreLine, ScoreSheet } from "#schemas/nominations/scores.ts";
import type { Language } from "#schemas/primitives.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { getScaleMessages, scoreMessages } from "../../scores/scores.messages.ts";
import { formatPoints, type ScoreColumn, sumScoreColumn } from "../../scores/scores.rules.ts";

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
    self: formatTotal(lines, "self", language),
    checked: formatTotal(lines, "checked", language),
    appraised: formatTotal(lines, "appraised", language),
  };
  return (
    <>
      <DataTable
        caption={getScaleMessages(language, award).tableTitle}
        captionHidden
        columns={[
          { key: "criterion", title: messages.criterionShort },
          ...columns.map((key) => ({
            key,
            title: messages.columns[key],
            labelled: true,
            onPhone: "own-line" as const,
          })),
        ]}
        rows={lines.map(({ criterion, self, checked, appraised }) => ({
          criterion: messages.withMaximum(criterion.name, criterion.most),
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

const formatTotal = (lines: readonly ScoreLine[], column: ScoreColumn, language: Language) =>
  formatPoints(sumScoreColumn(lines, column), language);

type CellProps = { readonly points?: number | undefined; readonly reason?: string | undefined };

function PointsCell({ points, reason = "" }: CellProps) {
  const { language } = usePageContext();
  return (
    <>
      {formatPoints(points, language)}
      {reason !== "" && <span class="facts">{reason}</span>}
    </>
  );
}
