import { Bar } from "#functions/platform/components/bar.tsx";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { SelectField } from "#functions/platform/components/forms/field.tsx";
import { FilterRow } from "#functions/platform/components/forms/filter-row.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { NameList, NameRow } from "#functions/platform/components/name-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { getAward, nationalAwards } from "#schemas/catalogue/awards.ts";
import { cooperativeShare, fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";
import { publishedAwardCounts } from "#schemas/catalogue/reports/published-award-counts.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import type { FairnessReport } from "./fairness-report.rules.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import { listMainFindings, shareSources } from "./findings.rules.ts";
import { fairnessPeriodQuery } from "./period.rules.ts";
import { SelfScoresSection } from "./report-own-scores.page.tsx";
import { ProvincesSection, RotationSection } from "./report-provinces.page.tsx";
import { VotesSection } from "./report-votes.page.tsx";
import { shareRows } from "./shares.rules.ts";

type Props = {
  readonly report: FairnessReport;
  readonly years: readonly number[];
};

/** Renders the fairness report: award rotation, votes against scores, shares and results by province. */
export function FairnessReportPage({ report, years }: Props) {
  const { language } = usePageContext();
  const messages = fairnessMessages[language];
  const { period, nominated, asOf, withoutProvince } = report;
  const { from, to, award } = period;
  const awardLabel = award === undefined ? messages.allAwards : getAward(award).name[language];
  const isEmpty = nominated === 0 && report.awards === 0;
  return (
    <Layout title={messages.title} width="board">
      {period.shortened && (
        <Notice kind="info" title={messages.shortened.title(fairnessRules.maxPeriodYears)}>
          <p>{messages.shortened.next(from, to)}</p>
        </Notice>
      )}
      <PageHead
        title={messages.title}
        caption={messages.over(awardLabel, from, to)}
        actions={[
          { href: `${routes.fairnessSheet()}?${fairnessPeriodQuery(period)}`, text: messages.download },
          { href: routes.resultsReport(), text: messages.other },
        ]}
      />
      {!isEmpty && <FindingsCard report={report} />}
      <PeriodFilter report={report} years={years} />
      {isEmpty && (
        <Notice kind="info" title={messages.nothing.title}>
          <p>{messages.nothing.next}</p>
        </Notice>
      )}
      <p class="facts">{messages.basis(nominated, report.awards, formatShortDate(asOf))}</p>
      {withoutProvince > 0 && <p class="facts">{messages.withoutProvince(withoutProvince)}</p>}
      {!isEmpty && (
        <>
          <RotationSection report={report} />
          <VotesSection report={report} />
          <SelfScoresSection report={report} />
          <SharesSection report={report} />
          <ProvincesSection report={report} />
        </>
      )}
      <PublishedFiguresFold years={report.years} />
      {!isEmpty && <Method />}
    </Layout>
  );
}

/** Answers each of the report's questions briefly, and links to the figures behind the answer. */
function FindingsCard({ report }: Pick<Props, "report">) {
  const { language } = usePageContext();
  const messages = fairnessMessages[language];
  const findings = listMainFindings(report, language);
  return (
    <section class="card listing findings" aria-labelledby="findings">
      <h2 id="findings">{messages.findings.title}</h2>
      <NameList>
        {findings.map(({ section, text }) => (
          <NameRow name={messages[section].title} href={`#${section}`} facts={[text]} />
        ))}
      </NameList>
    </section>
  );
}

function Method() {
  const { lead, method, rotation, votes, shares, provinces } = fairnessMessages[usePageContext().language];
  const { restYears, minRotationYears, firstTimeYears } = fairnessRules;
  const explanations = [
    [rotation.title, rotation.how(restYears, minRotationYears)],
    [votes.title, votes.lead, votes.how(sessionRules.minVotersForSecrecy)],
    [shares.title, shares.lead, shares.firstTimeMeans(firstTimeYears), shares.cooperativeMeans],
    [provinces.title, provinces.lead, provinces.how],
  ];
  return (
    <Fold title={method}>
      <p>{lead}</p>
      {explanations.map(([title, ...sentences]) => (
        <p>
          <strong>{title}.</strong> {sentences.join(" ")}
        </p>
      ))}
    </Fold>
  );
}

function PeriodFilter({ report: { period }, years }: Props) {
  const { language } = usePageContext();
  const { filter: messages, allAwards } = fairnessMessages[language];
  const yearOptions = years.map((year) => ({ value: String(year), label: String(year) }));
  return (
    <FilterRow action={routes.fairnessReport()} label={messages.label}>
      <SelectField name="from" label={messages.from} value={String(period.from)} options={yearOptions} />
      <SelectField name="to" label={messages.to} value={String(period.to)} options={yearOptions} />
      <SelectField
        name="award"
        label={messages.award}
        value={period.award ?? "all"}
        options={[
          { value: "all", label: allAwards },
          ...Object.entries(nationalAwards).map(([value, { name }]) => ({
            value,
            label: name[language],
          })),
        ]}
      />
    </FilterRow>
  );
}

type PublishedFiguresProps = { readonly years: readonly number[] };

/** Renders the award figures that contemporary reports published for these years, if any are known. */
function PublishedFiguresFold({ years }: PublishedFiguresProps) {
  const { language } = usePageContext();
  const { all, granted: messages } = fairnessMessages[language];
  const figures = publishedAwardCounts.filter(({ year }) => years.includes(year));
  if (figures.length === 0) return null;
  return (
    <Fold title={messages.title}>
      {figures.map(({ source, granted }) => {
        const collectives = sum(granted.map((entry) => entry.collectives));
        const individuals = sum(granted.map((entry) => entry.individuals));
        return (
          <>
            <p>{messages.lead(source)}</p>
            <DataTable
              kind="figures"
              caption={source}
              captionHidden
              columns={[
                { key: "award", title: messages.award },
                { key: "collectives", title: messages.collectives, numeric: true },
                { key: "individuals", title: messages.individuals, numeric: true },
                { key: "all", title: all, numeric: true },
              ]}
              rows={granted.map((entry) => ({
                award: getAward(entry.award).name[language],
                collectives: entry.collectives,
                individuals: entry.individuals,
                all: entry.collectives + entry.individuals,
              }))}
              total={{ award: all, collectives, individuals, all: collectives + individuals }}
            />
          </>
        );
      })}
    </Fold>
  );
}

type SharesSectionProps = { readonly report: FairnessReport };

/** Renders the shares of first-time nominees and cooperatives among submitted and awarded dossiers. */
function SharesSection({ report }: SharesSectionProps) {
  const { language } = usePageContext();
  const { partOf, percent: inPercent, unknown, shares: messages } = fairnessMessages[language];
  if (report.nominated === 0) return null;

  const sources = shareSources(report.period.award === undefined, language);
  return (
    <section aria-labelledby="shares">
      <h2 id="shares">{messages.title}</h2>

      <DataTable
        kind="figures"
        caption={messages.title}
        captionHidden
        columns={[
          { key: "measure", title: messages.measure },
          { key: "part", title: messages.figure, numeric: true },
          { key: "percent", title: messages.percent, numeric: true },
          { key: "chart", title: messages.chart, onPhone: "omitted" },
        ]}
        rows={shareRows(report.shares, language).map(({ measure, part, percent, compared }) => ({
          measure,
          part: partOf(part),
          percent: percent === undefined ? unknown : inPercent(percent),
          chart: percent !== undefined && (
            <Bar
              parts={[["gold", percent]]}
              whole={100}
              label={partOf(part)}
              needed={compared ? cooperativeShare.percent : undefined}
            />
          ),
        }))}
      />
      <p class="hint omitted">{messages.mark(cooperativeShare.percent)}</p>
      <p class="facts">{sources.join(" ")}</p>
    </section>
  );
}
