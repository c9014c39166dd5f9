import { Bar, type BarTone } from "#functions/platform/components/bar.tsx";
import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { ClusterRotation, FairnessReport } from "./fairness-report.rules.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import { rotationFindings } from "./findings.rules.ts";
import type { AllianceLineage, ProvinceResult } from "./provinces.rules.ts";

type Props = { readonly report: FairnessReport };

/** Renders the provinces in three groups: never nominated, never chosen and others. */
export function ProvincesSection({ report }: Props) {
  const { language } = usePageContext();
  const { joined: formatJoined, provinces: messages } = fairnessMessages[language];
  const { neverChosen, neverNominated, others } = report.provinces;
  const most = Math.max(1, ...[...neverChosen, ...others].flatMap((entry) => [entry.nominated, entry.won]));
  const absentNames = neverNominated.map(({ province, joined }) =>
    joined.length > 0 ? `${province} (${formatJoined(joined.join(", "))})` : province,
  );

  return (
    <section class="card listing" aria-labelledby="provinces">
      <h2 id="provinces">{messages.title}</h2>
      <ProvinceFold title={messages.neverChosen(neverChosen.length)} provinces={neverChosen} maxCount={most} />
      {absentNames.length > 0 && (
        <Fold title={messages.neverNominated(absentNames.length)}>
          <p>{absentNames.join(", ")}.</p>
        </Fold>
      )}
      <ProvinceFold title={messages.others} provinces={others} maxCount={most} />
    </section>
  );
}

type ProvinceFoldProps = {
  readonly title: string;
  readonly provinces: readonly ProvinceResult[];
  /** The count that corresponds to a full-length bar. */
  readonly maxCount: number;
};

function ProvinceFold({ title, provinces, maxCount }: ProvinceFoldProps) {
  const { language } = usePageContext();
  const { province, provinces: messages } = fairnessMessages[language];
  if (provinces.length === 0) return null;

  const bar = (tone: BarTone, count: number, label: string) => (
    <Bar parts={[[tone, count]]} whole={maxCount} label={`${label}: ${count}`} />
  );
  return (
    <Fold title={title}>
      <DataTable
        kind="figures"
        caption={title}
        captionHidden
        columns={[
          { key: "province", title: province },
          { key: "nominated", title: messages.nominated, numeric: true },
          { key: "ended", title: messages.ended, numeric: true },
          { key: "won", title: messages.won, numeric: true },
          { key: "chart", title: messages.chart, onPhone: "omitted" },
        ]}
        rows={provinces.map((line) => ({
          province: <ProvinceName line={line} />,
          nominated: line.nominated,
          ended: line.ended,
          won: line.won,
          chart: (
            <div class="bars">
              {bar("gold", line.nominated, messages.nominated)}
              {bar("agree", line.won, messages.won)}
            </div>
          ),
        }))}
      />
      <p class="hint omitted">{messages.key}</p>
    </Fold>
  );
}

type ProvinceNameProps = {
  readonly line: AllianceLineage | undefined;
};

function ProvinceName({ line }: ProvinceNameProps) {
  const { language } = usePageContext();
  return (
    <>
      {line?.province}
      {line !== undefined && line.joined.length > 0 && (
        <span class="facts">{fairnessMessages[language].joined(line.joined.join(", "))}</span>
      )}
    </>
  );
}

type RotationSectionProps = { readonly report: FairnessReport };

/** Renders each cluster's award rotation as findings and a grid of provinces by year. */
export function RotationSection({ report }: RotationSectionProps) {
  const { language } = usePageContext();
  const messages = fairnessMessages[language].rotation;
  const awarded = report.rotations.filter(({ awards }) => awards > 0);
  if (awarded.length === 0) return null;

  return (
    <section aria-labelledby="rotation">
      <h2 id="rotation">{messages.title}</h2>
      <p>{messages.lead}</p>
      {awarded.map((cluster) => (
        <ClusterGrid cluster={cluster} years={report.years} />
      ))}
    </section>
  );
}

type GridProps = {
  readonly cluster: ClusterRotation;
  readonly years: readonly number[];
};

function ClusterGrid({ cluster, years }: GridProps) {
  const { language } = usePageContext();
  const { all, province, rotation: messages } = fairnessMessages[language];
  const name = cluster.name ?? messages.noCluster;
  return (
    <>
      <h3>{name}</h3>
      <BulletList items={rotationFindings(cluster, language)} />
      <div class="scroll" role="region" aria-label={messages.scroll(name)} tabindex={0}>
        <table class="grid">
          <caption class="hidden">{messages.caption(name)}</caption>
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
                  <ProvinceName line={cluster.lines.find(({ id }) => id === member)} />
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
    </>
  );
}
