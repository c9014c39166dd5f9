import { awardOf, awards } from "../../../schemas/catalogue/awards.ts";
import { cooperativeShare, fairnessRules } from "../../../schemas/catalogue/fairness-rules.ts";
import { grantedFigures } from "../../../schemas/catalogue/granted-figures.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { SelectField } from "../../platform/components/field.tsx";
import { FilterRow } from "../../platform/components/filter-row.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { FairnessReport } from "./fairness-report.rules.ts";
import { fairnessWords } from "./fairness.messages.ts";
import { shareFindings } from "./findings.rules.ts";
import { periodQuery } from "./period.rules.ts";
import { ReportOwnScores } from "./report-own-scores.page.tsx";
import { ReportProvinces, ReportRotation, ShareBar } from "./report-provinces.page.tsx";
import { ReportVotes } from "./report-votes.page.tsx";
import { shareRows } from "./shares.rules.ts";

type Props = {
  readonly frame: Frame;
  readonly report: FairnessReport;
  /** The years that can be chosen. */
  readonly years: readonly number[];
};

/** Who is honoured, how often, and whether votes follow scores: figures, each with what it means. */
export const ReportFairnessPage = ({ frame, report, years }: Props) => {
  const { language } = frame;
  const words = fairnessWords[language];
  const { period, nominated, asOf, withoutProvince } = report;
  const { from, to, award } = period;
  const about = award === undefined ? words.allAwards : awardOf(award).name[language];
  const nothing = nominated === 0 && report.awards === 0;
  return (
    <Layout frame={frame} title={words.title} width="board">
      {period.shortened && (
        <Notice kind="info" title={words.shortened.title(fairnessRules.longestPeriod)}>
          <p>{words.shortened.next(from, to)}</p>
        </Notice>
      )}
      <PageHead title={words.title} over={words.over(about, from, to)} lead={words.lead} />
      <Filter frame={frame} report={report} years={years} />
      {nothing && (
        <Notice kind="info" title={words.nothing.title}>
          <p>{words.nothing.next}</p>
        </Notice>
      )}
      <p>{words.basis(nominated, report.awards, shortDate(asOf))}</p>
      {withoutProvince > 0 && <p>{words.withoutProvince(withoutProvince)}</p>}
      <p class="acts">
        <ButtonLink kind="secondary" href={`/reports/fairness/sheet.xlsx?${periodQuery(period)}`}>
          {words.download}
        </ButtonLink>
        <a href="/reports/results">{words.other}</a>
      </p>
      {!nothing && (
        <>
          <ReportRotation language={language} report={report} />
          <ReportVotes language={language} report={report} />
          <ReportOwnScores language={language} report={report} />
          <ReportShares language={language} report={report} />
          <ReportProvinces language={language} report={report} />
        </>
      )}
      <ReportGranted language={language} years={report.years} />
    </Layout>
  );
};

const Filter = ({ frame: { language }, report: { period }, years }: Props) => {
  const { filter: words, allAwards } = fairnessWords[language];
  const yearOptions = years.map((year) => ({ value: String(year), label: String(year) }));
  return (
    <FilterRow language={language} action="/reports/fairness" label={words.label}>
      <SelectField
        language={language}
        name="from"
        label={words.from}
        value={String(period.from)}
        options={yearOptions}
      />
      <SelectField
        language={language}
        name="to"
        label={words.to}
        value={String(period.to)}
        options={yearOptions}
      />
      <SelectField
        language={language}
        name="award"
        label={words.award}
        value={period.award ?? "all"}
        options={[
          { value: "all", label: allAwards },
          ...Object.entries(awards).map(([value, { name }]) => ({ value, label: name[language] })),
        ]}
      />
    </FilterRow>
  );
};

type ReportGrantedProps = { readonly language: Language; readonly years: readonly number[] };

/** What a report of the time printed of these years; nothing where none is known. */
const ReportGranted = ({ language, years }: ReportGrantedProps) => {
  const { all, granted: words } = fairnessWords[language];
  const known = grantedFigures.filter(({ year }) => years.includes(year));
  if (known.length === 0) return null;
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  return (
    <section aria-labelledby="granted">
      <h2 id="granted">{words.title}</h2>
      {known.map(({ source, granted }) => {
        const collectives = sum(granted.map((one) => one.collectives));
        const individuals = sum(granted.map((one) => one.individuals));
        return (
          <>
            <p>{words.lead(source)}</p>
            <DataTable
              caption={source}
              captionHidden
              columns={[
                { key: "award", title: words.award },
                { key: "collectives", title: words.collectives, numeric: true },
                { key: "individuals", title: words.individuals, numeric: true },
                { key: "all", title: all, numeric: true },
              ]}
              rows={granted.map((one) => ({
                award: awardOf(one.award).name[language],
                collectives: one.collectives,
                individuals: one.individuals,
                all: one.collectives + one.individuals,
              }))}
              total={{ award: all, collectives, individuals, all: collectives + individuals }}
            />
          </>
        );
      })}
    </section>
  );
};

type ReportSharesProps = { readonly language: Language; readonly report: FairnessReport };

/** First-time nominees and cooperatives, among the dossiers sent in and those honoured. */
const ReportShares = ({ language, report }: ReportSharesProps) => {
  const { partOf, percent: inPercent, unknown, shares: words } = fairnessWords[language];
  const findings = shareFindings(report.shares, report.period.award === undefined, language);
  return (
    <section aria-labelledby="shares">
      <h2 id="shares">{words.title}</h2>
      <p>{words.lead}</p>
      {report.nominated === 0 ? (
        <p class="empty">{words.none}</p>
      ) : (
        <>
          <DataTable
            caption={words.title}
            captionHidden
            columns={[
              { key: "measure", title: words.measure },
              { key: "part", title: words.figure, numeric: true },
              { key: "percent", title: words.percent, numeric: true },
              { key: "chart", title: words.chart },
            ]}
            rows={shareRows(report.shares, language).map(
              ({ measure, part, percent, compared }) => ({
                measure,
                part: partOf(part),
                percent: percent === undefined ? unknown : inPercent(percent),
                chart: percent !== undefined && (
                  <ShareBar
                    percent={percent}
                    label={partOf(part)}
                    {...(compared && { mark: cooperativeShare.percent })}
                  />
                ),
              }),
            )}
          />
          <p>{words.mark(cooperativeShare.percent)}</p>
          <ul>
            {findings.map((finding) => (
              <li>{finding}</li>
            ))}
          </ul>
        </>
      )}
      <p class="hint">
        {words.firstTimeMeans(fairnessRules.firstTimeYears)} {words.cooperativeMeans}
      </p>
    </section>
  );
};
