import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { fairnessRules } from "../../../schemas/catalogue/fairness-rules.ts";
import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Comparison } from "../../../schemas/report-sums.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { FairnessReport } from "./fairness-report.rules.ts";
import { fairnessWords } from "./fairness.messages.ts";
import { comparisonFindings } from "./findings.rules.ts";

type Props = { readonly language: Language; readonly report: FairnessReport };

/** Places by votes beside places by score, the sessions that differ most first. */
export const ReportVotes = ({ language, report }: Props) => {
  const words = fairnessWords[language].votes;
  return (
    <section aria-labelledby="votes">
      <h2 id="votes">{words.title}</h2>
      <p>{words.lead}</p>
      {report.comparisons.length === 0 ? <p class="empty">{words.none}</p> : <p>{words.key}</p>}
      {report.comparisons.map((comparison) => (
        <SessionPlaces language={language} comparison={comparison} />
      ))}
      {report.unread && <p>{words.unread}</p>}
      <p class="hint">{words.how(sessionRules.leastSecret)}</p>
    </section>
  );
};

type PlacesProps = { readonly language: Language; readonly comparison: Comparison };

const SessionPlaces = ({ language, comparison }: PlacesProps) => {
  const words = fairnessWords[language].votes;
  const { sessionId, title, bodyName, closedAt, award, nominees } = comparison;
  const shown = nominees.slice(0, fairnessRules.mostRows);
  return (
    <>
      <h3>
        <a href={`/sessions/${sessionId}`}>{title}</a>
      </h3>
      <p class="facts">
        {words.over(bodyName, shortDate(dayOf(closedAt)))}. {awardOf(award).name[language]}
      </p>
      <ul>
        {comparisonFindings(comparison, language).map((finding) => (
          <li>{finding}</li>
        ))}
      </ul>
      <DataTable
        caption={title}
        captionHidden
        columns={[
          { key: "nominee", title: words.nominee },
          { key: "score", title: words.score, numeric: true },
          { key: "byScore", title: words.byScore, numeric: true },
          { key: "byVotes", title: words.byVotes, numeric: true },
          { key: "gap", title: words.gap, numeric: true },
          { key: "chart", title: words.chart },
        ]}
        rows={shown.map(({ name, score, byScore, byVotes, chosen }) => ({
          nominee: (
            <>
              {name}
              <span class="facts">{chosen ? words.chosen : words.notChosen}</span>
            </>
          ),
          score,
          byScore,
          byVotes,
          gap: Math.abs(byScore - byVotes),
          chart: (
            <TwoPlaces
              ring={byScore}
              dot={byVotes}
              of={nominees.length}
              label={words.chartName(byScore, byVotes, nominees.length)}
            />
          ),
        }))}
      />
      {nominees.length > shown.length && <p>{words.more(nominees.length - shown.length)}</p>}
    </>
  );
};

type TwoPlacesProps = {
  readonly ring: number;
  readonly dot: number;
  /** The last place there is. */
  readonly of: number;
  /** Says the same in words. */
  readonly label: string;
};

const from = 8;
const to = 112;

/** Two places on one line: a ring and a dot, joined where they lie apart. */
const TwoPlaces = ({ ring, dot, of, label }: TwoPlacesProps) => {
  const at = (place: number) => from + ((place - 1) * (to - from)) / Math.max(1, of - 1);
  return (
    <svg class="two-places" viewBox="0 0 120 20" role="img" aria-label={label}>
      <line class="axis" x1={from} x2={to} y1="10" y2="10" />
      <line class="gap" x1={at(ring)} x2={at(dot)} y1="10" y2="10" />
      <circle class="ring" cx={at(ring)} cy="10" r="7" />
      <circle class="dot" cx={at(dot)} cy="10" r="4" />
    </svg>
  );
};
