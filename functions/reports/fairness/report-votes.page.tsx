import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";
import type { RankComparison } from "#schemas/report-sums.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import type { FairnessReport } from "./fairness-report.rules.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import { comparisonFindings } from "./findings.rules.ts";

type Props = { readonly report: FairnessReport };

/** Renders each session's ranks by votes and by score, the sessions that differ most first. */
export function VotesSection({ report }: Props) {
  const { language } = usePageContext();
  const messages = fairnessMessages[language].votes;
  if (report.comparisons.length === 0 && !report.sessionsOmitted) return null;

  return (
    <section aria-labelledby="votes">
      <h2 id="votes">{messages.title}</h2>
      {report.comparisons.length > 0 && <p class="hint omitted">{messages.key}</p>}
      {report.comparisons.map((comparison) => (
        <SessionRanks comparison={comparison} />
      ))}
      {report.sessionsOmitted && <p>{messages.unread}</p>}
    </section>
  );
}

type SessionRanksProps = { readonly comparison: RankComparison };

function SessionRanks({ comparison }: SessionRanksProps) {
  const { language } = usePageContext();
  const messages = fairnessMessages[language].votes;
  const { sessionId, title, bodyName, closedAt, award, nominees } = comparison;
  const shown = nominees.slice(0, fairnessRules.maxRows);
  return (
    <>
      <h3>
        <a href={routes.session(sessionId)}>{title}</a>
      </h3>
      <p class="facts">
        {messages.over(bodyName, formatShortDate(toLocalDate(closedAt)))}. {getAward(award).name[language]}
      </p>
      <BulletList items={comparisonFindings(comparison, language)} />
      <DataTable
        kind="figures"
        caption={title}
        captionHidden
        columns={[
          { key: "nominee", title: messages.nominee },
          { key: "score", title: messages.score, numeric: true },
          { key: "byScore", title: messages.byScore, numeric: true },
          { key: "byVotes", title: messages.byVotes, numeric: true },
          { key: "gap", title: messages.gap, numeric: true },
          { key: "chart", title: messages.chart, onPhone: "omitted" },
        ]}
        rows={shown.map(({ name, score, byScore, byVotes, chosen }) => ({
          nominee: (
            <>
              {name}
              <span class="facts">{chosen ? messages.chosen : messages.notChosen}</span>
            </>
          ),
          score: formatFigure(score, language),
          byScore,
          byVotes,
          gap: Math.abs(byScore - byVotes),
          chart: (
            <RankChart
              ring={byScore}
              dot={byVotes}
              of={nominees.length}
              label={messages.chartName(byScore, byVotes, nominees.length)}
            />
          ),
        }))}
      />
      {nominees.length > shown.length && <p>{messages.more(nominees.length - shown.length)}</p>}
    </>
  );
}

type RankChartProps = {
  readonly ring: number;
  readonly dot: number;
  /** The lowest rank. */
  readonly of: number;
  /** Accessible text alternative. */
  readonly label: string;
};

const axisStartX = 8;
const axisEndX = 112;

/** Draws two ranks on one axis, as a ring and a dot joined by a line. */
function RankChart({ ring, dot, of, label }: RankChartProps) {
  const rankToX = (rank: number) => axisStartX + ((rank - 1) * (axisEndX - axisStartX)) / Math.max(1, of - 1);
  return (
    <svg class="two-places" viewBox="0 0 120 20" role="img" aria-label={label}>
      <line class="axis" x1={axisStartX} x2={axisEndX} y1="10" y2="10" />
      <line class="gap" x1={rankToX(ring)} x2={rankToX(dot)} y1="10" y2="10" />
      <circle class="ring" cx={rankToX(ring)} cy="10" r="7" />
      <circle class="dot" cx={rankToX(dot)} cy="10" r="4" />
    </svg>
  );
}
