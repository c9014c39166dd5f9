import { DataTable } from "#functions/platform/components/data-table.tsx";
import { SelectField } from "#functions/platform/components/forms/field.tsx";
import { FilterRow } from "#functions/platform/components/forms/filter-row.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { WordTable } from "#schemas/documents/word-document.ts";
import type { SheetCell } from "#schemas/documents/workbook.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { summariseLaterChanges } from "./later-changes-text.rules.ts";
import { lastDayOfPeriod, yearParts, resultsPeriodQuery } from "./period.rules.ts";
import { buildResultTables } from "./result-tables.rules.ts";
import { formatResultsProse } from "./results-prose.rules.ts";
import { resultsMessages } from "./results.messages.ts";
import { type ResultsReport, totalGranted } from "./results.rules.ts";

type Props = {
  readonly results: ResultsReport;
  readonly years: readonly number[];
};

/** Renders the awards granted in a half-year or year, as totals, tables and report prose. */
export function ResultsPage({ results, years }: Props) {
  const { language } = usePageContext();
  const messages = resultsMessages[language];
  const { period } = results;
  const query = resultsPeriodQuery(period);
  return (
    <Layout title={messages.title} width="board">
      <PageHead
        title={messages.title}
        caption={messages.period(period)}
        lead={messages.lead}
        actions={[
          { href: `${routes.resultsFile("report.docx")}?${query}`, text: messages.word, isPrimary: true },
          { href: `${routes.resultsFile("sheet.xlsx")}?${query}`, text: messages.sheet },
          { href: routes.fairnessReport(), text: messages.other },
        ]}
      />
      <Totals results={results} />
      <FilterRow action={routes.resultsReport()} label={messages.filter.label}>
        <SelectField
          name="year"
          label={messages.filter.year}
          value={String(period.year)}
          options={years.map((year) => ({ value: String(year), label: String(year) }))}
        />
        <SelectField
          name="part"
          label={messages.filter.part}
          value={period.part}
          options={yearParts.map((part) => ({ value: part, label: messages.parts[part] }))}
        />
      </FilterRow>
      {results.changes.length > 0 && (
        <Notice kind="warning" title={messages.changed}>
          <p>{summariseLaterChanges(results, language).join(" ")}</p>
        </Notice>
      )}
      {buildResultTables(results, language).map((table, index) => (
        <ResultTable table={table} id={`table-${index + 1}`} />
      ))}
      <section aria-labelledby="written-out">
        <h2 id="written-out">{messages.writtenOut}</h2>
        <div class="paper" lang="vi">
          {formatResultsProse(results).map((sentence) => (
            <p>{sentence}</p>
          ))}
        </div>
      </section>
    </Layout>
  );
}

function Totals({ results: { all, asOf, period } }: Pick<Props, "results">) {
  const { language } = usePageContext();
  const messages = resultsMessages[language];
  const figures = [
    [messages.granted, totalGranted(all)],
    [messages.collectives, all.collectives],
    [messages.individuals, all.individuals],
  ] as const;

  return (
    <div class="card">
      <dl class="scores">
        {figures.map(([label, count]) => (
          <div>
            <dt>{label}</dt>
            <dd>
              <strong>{formatCell(count, language)}</strong>
            </dd>
          </div>
        ))}
      </dl>
      {asOf < lastDayOfPeriod(period) && <p class="facts">{messages.running(formatShortDate(asOf))}</p>}
    </div>
  );
}

type TableProps = {
  readonly table: WordTable;
  readonly id: string;
};

function ResultTable({ table: { caption, columns, rows, total }, id }: TableProps) {
  const { language } = usePageContext();
  if (rows.length === 0) return null;

  const isNumeric = (column: number) => rows.every((row) => typeof row[column] === "number");
  const isMostlyFigures = columns.filter((_, index) => isNumeric(index)).length >= columns.length / 2;
  const formatRow = (row: readonly SheetCell[]) =>
    Object.fromEntries(row.map((cell, index) => [String(index), formatCell(cell, language)]));
  const table = (
    <DataTable
      kind={isMostlyFigures ? "figures" : "list"}
      caption={caption}
      captionHidden
      columns={columns.map((title, index) => ({
        key: String(index),
        title,
        numeric: isNumeric(index),
        labelled: true,
      }))}
      rows={rows.map(formatRow)}
      total={total && formatRow(total)}
    />
  );
  return (
    <section aria-labelledby={id}>
      <h2 id={id}>{caption}</h2>
      {rows.length > maxExpandedRows ? (
        <details>
          <summary>{resultsMessages[language].showAll(rows.length)}</summary>
          {table}
        </details>
      ) : (
        table
      )}
    </section>
  );
}

/** Longer tables are collapsed, so that they are easy to scroll past on a phone. */
const maxExpandedRows = 15;

const formatCell = (cell: SheetCell, language: Language): string =>
  typeof cell === "number" ? cell.toLocaleString(language === "vi" ? "vi-VN" : "en-GB") : (cell ?? "");
