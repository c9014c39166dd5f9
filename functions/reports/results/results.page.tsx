import type { SheetCell } from "../../../schemas/papers/workbook.ts";
import type { WordTable } from "../../../schemas/papers/word-document.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { SelectField } from "../../platform/components/field.tsx";
import { FilterRow } from "../../platform/components/filter-row.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { seasonWords } from "../season/season.messages.ts";
import { lastDayOf, parts, periodQuery } from "./period.rules.ts";
import type { Results } from "./results.rules.ts";
import { resultsWords } from "./results.messages.ts";
import { resultTables } from "./result-tables.rules.ts";
import { writtenOut } from "./written-out.rules.ts";

type Props = {
  readonly frame: Frame;
  readonly results: Results;
  /** The years that can be chosen. */
  readonly years: readonly number[];
};

/** What was granted in half a year or a whole one, written out as in the report and as tables. */
export const ResultsPage = ({ frame, results, years }: Props) => {
  const { language } = frame;
  const words = resultsWords[language];
  const { period, asOf } = results;
  const query = periodQuery(period);
  return (
    <Layout frame={frame} title={words.title} width="board">
      <PageHead title={words.title} over={words.period(period)} lead={words.lead} />
      <FilterRow language={language} action="/reports/results" label={words.filter.label}>
        <SelectField
          language={language}
          name="year"
          label={words.filter.year}
          value={String(period.year)}
          options={years.map((year) => ({ value: String(year), label: String(year) }))}
        />
        <SelectField
          language={language}
          name="part"
          label={words.filter.part}
          value={period.part}
          options={parts.map((part) => ({ value: part, label: words.parts[part] }))}
        />
      </FilterRow>
      <p class="acts">
        <ButtonLink href={`/reports/results/report.docx?${query}`}>{words.word}</ButtonLink>
        <ButtonLink kind="secondary" href={`/reports/results/sheet.xlsx?${query}`}>
          {words.sheet}
        </ButtonLink>
        <a href="/reports/fairness">{words.other}</a>
        <a href="/desk/season">{seasonWords[language].title}</a>
      </p>
      {asOf < lastDayOf(period) && <p class="hint">{words.running(shortDate(asOf))}</p>}
      <section aria-labelledby="written-out">
        <h2 id="written-out">{words.writtenOut}</h2>
        <div class="paper" lang="vi">
          {writtenOut(results).map((sentence) => (
            <p>{sentence}</p>
          ))}
        </div>
      </section>
      {resultTables(results, language).map((table, at) => (
        <ResultTable language={language} table={table} id={`table-${at + 1}`} />
      ))}
    </Layout>
  );
};

type TableProps = {
  readonly language: Language;
  readonly table: WordTable;
  readonly id: string;
};

const ResultTable = ({ language, table: { caption, columns, rows, total }, id }: TableProps) => {
  const shown = (row: readonly SheetCell[]) =>
    Object.fromEntries(row.map((cell, at) => [String(at), inWords(cell, language)]));
  const table = (
    <DataTable
      caption={caption}
      captionHidden
      columns={columns.map((title, at) => ({
        key: String(at),
        title,
        numeric: rows.every((row) => typeof row[at] === "number"),
      }))}
      rows={rows.map(shown)}
      total={total && shown(total)}
      empty={resultsWords[language].none}
    />
  );
  return (
    <section aria-labelledby={id}>
      <h2 id={id}>{caption}</h2>
      {rows.length > longest ? (
        <details>
          <summary>{resultsWords[language].showAll(rows.length)}</summary>
          {table}
        </details>
      ) : (
        table
      )}
    </section>
  );
};

/** Rows that a phone can pass by. */
const longest = 15;

const inWords = (cell: SheetCell, language: Language): string =>
  typeof cell === "number"
    ? cell.toLocaleString(language === "vi" ? "vi-VN" : "en-GB")
    : (cell ?? "");
