import { fairnessRules } from "../../../schemas/catalogue/fairness-rules.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import type { ClusterRotation, FairnessReport } from "./fairness-report.rules.ts";
import { fairnessWords } from "./fairness.messages.ts";
import { rotationFindings } from "./findings.rules.ts";
import type { AllianceLine, ProvinceStanding } from "./provinces.rules.ts";

type Props = { readonly language: Language; readonly report: FairnessReport };

/** Provinces that were nominated and never chosen, those that never were, and the others. */
export const ReportProvinces = ({ language, report }: Props) => {
  const words = fairnessWords[language].provinces;
  const { neverChosen, neverNominated, others } = report.provinces;
  const most = Math.max(
    1,
    ...[...neverChosen, ...others].flatMap((one) => [one.nominated, one.won]),
  );
  return (
    <section aria-labelledby="provinces">
      <h2 id="provinces">{words.title}</h2>
      <p>
        {words.lead} {words.key}
      </p>
      <h3>{words.neverChosen(neverChosen.length)}</h3>
      <Standings
        language={language}
        caption={words.neverChosen(neverChosen.length)}
        standings={neverChosen}
        most={most}
        empty={words.neverChosenNone}
      />
      <h3>{words.neverNominated(neverNominated.length)}</h3>
      {neverNominated.length === 0 ? (
        <p class="empty">{words.neverNominatedNone}</p>
      ) : (
        <ul class="columns">
          {neverNominated.map((line) => (
            <li>
              <ProvinceName language={language} line={line} />
            </li>
          ))}
        </ul>
      )}
      <h3>{words.others}</h3>
      <Standings
        language={language}
        caption={words.others}
        standings={others}
        most={most}
        empty={words.othersNone}
      />
      <p class="hint">{words.how}</p>
    </section>
  );
};

type StandingsProps = {
  readonly language: Language;
  readonly caption: string;
  readonly standings: readonly ProvinceStanding[];
  /** The longest bar there is. */
  readonly most: number;
  readonly empty: string;
};

const Standings = ({ language, caption, standings, most, empty }: StandingsProps) => {
  const { province, provinces: words } = fairnessWords[language];
  const bar = (count: number, title: string) => (
    <ShareBar percent={Math.round((100 * count) / most)} label={`${title}: ${count}`} />
  );
  return (
    <DataTable
      caption={caption}
      captionHidden
      columns={[
        { key: "province", title: province },
        { key: "nominated", title: words.nominated, numeric: true },
        { key: "ended", title: words.ended, numeric: true },
        { key: "won", title: words.won, numeric: true },
        { key: "chart", title: words.chart },
      ]}
      rows={standings.map((line) => ({
        province: <ProvinceName language={language} line={line} />,
        nominated: line.nominated,
        ended: line.ended,
        won: line.won,
        chart: (
          <div class="bars">
            {bar(line.nominated, words.nominated)}
            {bar(line.won, words.won)}
          </div>
        ),
      }))}
      empty={empty}
    />
  );
};

type ProvinceNameProps = { readonly language: Language; readonly line: AllianceLine | undefined };

/** A province, and below it the names of those that it took in. */
const ProvinceName = ({ language, line }: ProvinceNameProps) => (
  <>
    {line?.province}
    {line !== undefined && line.joined.length > 0 && (
      <span class="facts">{fairnessWords[language].joined(line.joined.join(", "))}</span>
    )}
  </>
);

type ShareBarProps = {
  /** Of a hundred. */
  readonly percent: number;
  /** Says the same in words. */
  readonly label: string;
  /** A share to compare with, as an upright line. */
  readonly mark?: number;
};

/** A bar of a table's row. Lengths are attributes, because pages allow no styles in their markup. */
export const ShareBar = ({ percent, label, mark }: ShareBarProps) => (
  <svg
    class="bar-chart"
    viewBox="0 0 100 16"
    preserveAspectRatio="none"
    role="img"
    aria-label={label}
  >
    <rect class="track" y="3" width="100" height="10" />
    <rect class="fill" y="3" width={Math.max(0, Math.min(100, percent))} height="10" />
    {mark !== undefined && <rect class="mark" x={mark - 0.5} width="1" height="16" />}
  </svg>
);

type ReportRotationProps = { readonly language: Language; readonly report: FairnessReport };

/** How awards went round in each cluster: sentences, and a grid of provinces and years. */
export const ReportRotation = ({ language, report }: ReportRotationProps) => {
  const words = fairnessWords[language].rotation;
  return (
    <section aria-labelledby="rotation">
      <h2 id="rotation">{words.title}</h2>
      <p>{words.lead}</p>
      {report.rotations.length === 0 && <p class="empty">{words.none}</p>}
      {report.rotations.map((cluster) => (
        <ClusterGrid language={language} cluster={cluster} years={report.years} />
      ))}
      <p class="hint">{words.how(fairnessRules.restYears, fairnessRules.leastTurnYears)}</p>
    </section>
  );
};

type GridProps = {
  readonly language: Language;
  readonly cluster: ClusterRotation;
  readonly years: readonly number[];
};

const ClusterGrid = ({ language, cluster, years }: GridProps) => {
  const { all, province, rotation: words } = fairnessWords[language];
  const name = cluster.name ?? words.noCluster;
  return (
    <>
      <h3>{name}</h3>
      <ul>
        {rotationFindings(cluster, language).map((finding) => (
          <li>{finding}</li>
        ))}
      </ul>
      {cluster.awards > 0 && (
        <div class="scroll" role="region" aria-label={words.scroll(name)} tabindex={0}>
          <table class="grid">
            <caption class="hidden">{words.caption(name)}</caption>
            <thead>
              <tr>
                <th scope="col">{province}</th>
                {years.map((year) => (
                  <th scope="col">{year}</th>
                ))}
                <th scope="col">{all}</th>
              </tr>
            </thead>
            <tbody>
              {cluster.rows.map(({ member, counts }) => (
                <tr>
                  <th scope="row">
                    <ProvinceName
                      language={language}
                      line={cluster.lines.find(({ id }) => id === member)}
                    />
                  </th>
                  {counts.map((count) => (
                    <td>{count === 0 ? 0 : <strong class="won">{count}</strong>}</td>
                  ))}
                  <td>{counts.reduce((sum, count) => sum + count, 0)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </>
  );
};
