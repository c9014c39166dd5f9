import { roundPercent } from "#functions/platform/pure/percent.ts";
import { awardNameOn } from "#schemas/catalogue/award-names.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { WordTable } from "#schemas/documents/word-document.ts";
import type { Workbook } from "#schemas/documents/workbook.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Campaign } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { buildLaterChangeTables, summariseLaterChanges } from "./later-changes-text.rules.ts";
import { lastDayOfPeriod } from "./period.rules.ts";
import { resultsMessages } from "./results.messages.ts";
import {
  formatStageTitle,
  hasGrants,
  totalGranted,
  type GrantCounts,
  sumSeasonGrants,
  sumStateAwards,
  type ResultsReport,
} from "./results.rules.ts";
import { buildStatisticalSheets } from "./statistical-form.rules.ts";

/**
 * Builds all tables of the results report, including empty ones. The page, the spreadsheet and the Word file share
 * them.
 */
export function buildResultTables(results: ResultsReport, language: Language): WordTable[] {
  const messages = resultsMessages[language];
  const { byAward, bySeason, byKind, byStage, clusters, provinces, lacking } = messages;
  const countColumns = [messages.collectives, messages.individuals, messages.all];
  const total = countCells(results.all);
  return [
    {
      caption: byAward.title,
      columns: [byAward.award, ...countColumns],
      rows: results.awards.map((entry) => [
        language === "vi" ? awardNameOn(entry.award, lastDayOfPeriod(results.period)) : getAward(entry.award).name.en,
        ...countCells(entry),
      ]),
      total: [messages.all, ...total],
    },
    {
      caption: bySeason.title,
      columns: [bySeason.season, bySeason.kind, ...countColumns],
      rows: results.seasons.map((season) => [
        season.name,
        messages.seasonKinds[season.kind],
        ...countCells(sumSeasonGrants([season])),
      ]),
      total: [messages.all, "", ...total],
    },
    {
      caption: clusters.title,
      columns: [clusters.name, ...countColumns],
      rows: toPlaceRows([
        ...results.clusters,
        { name: clusters.outside, ...results.outsideClusters },
        { name: clusters.headOffice, ...results.headOffice },
      ]),
      total: [messages.all, ...total],
    },
    {
      caption: provinces.title,
      columns: [provinces.name, ...countColumns],
      rows: toPlaceRows([...results.provinces, { name: provinces.headOffice, ...results.headOffice }]),
      total: [messages.all, ...total],
    },
    {
      caption: byKind.title,
      columns: [byKind.kind, messages.count, byKind.share],
      rows: results.kinds.map(({ kind, count }) => [
        messages.kinds[kind],
        count,
        roundPercent(count, totalGranted(results.all), 1),
      ]),
    },
    {
      caption: byStage.title,
      columns: [byStage.stage, byStage.dealtWith, byStage.returned, byStage.late, byStage.days],
      rows: results.stages.map(({ stage, dealtWith, returned, late, days }) => [
        stage === "revision" ? byStage.revision : formatStageTitle(stage, results.office, language),
        dealtWith,
        returned,
        late,
        days,
      ]),
    },
    {
      caption: lacking.title,
      columns: [lacking.what, lacking.count],
      rows: results.lacking.map(({ what, count }) => [what === "text" ? lacking.text : slots[what][language], count]),
    },
    {
      caption: messages.stateAwards,
      columns: [byAward.award, ...countColumns],
      rows: sumStateAwards(results).map((entry) => [getAward(entry.award).name[language], ...countCells(entry)]),
      total: [messages.all, ...countCells(sumSeasonGrants(results.stateAwards))],
    },
    ...buildLaterChangeTables(results, language),
  ];
}

/** Builds the results workbook: the report's tables, followed by the sector's statistical forms. */
export function buildResultsWorkbook(
  results: ResultsReport,
  campaigns: readonly Campaign[],
  language: Language,
): Workbook {
  const messages = resultsMessages[language];
  const { asOf, period } = results;
  const runningNote = asOf < lastDayOfPeriod(period) ? [messages.running(formatShortDate(asOf))] : [];
  return {
    sheets: [
      ...buildResultTables(results, language).map(({ caption, columns, rows, total }) => ({
        name: caption,
        columns,
        rows: total ? [...rows, total] : rows,
        notes: [
          `${messages.title}: ${messages.period(period)}`,
          ...runningNote,
          ...summariseLaterChanges(results, language),
        ],
      })),
      ...buildStatisticalSheets(results, campaigns),
    ],
  };
}

const toPlaceRows = (places: ResultsReport["provinces"]): WordTable["rows"] =>
  places.filter(hasGrants).map((place) => [place.name, ...countCells(place)]);

const countCells = (granted: GrantCounts): number[] => [
  granted.collectives,
  granted.individuals,
  totalGranted(granted),
];
