import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { slots } from "../../../schemas/catalogue/slots.ts";
import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Workbook } from "../../../schemas/papers/workbook.ts";
import type { WordTable } from "../../../schemas/papers/word-document.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Campaign } from "../../../schemas/registry.ts";
import { shortDate } from "../../../schemas/values/dates.ts";
import { lastDayOf } from "./period.rules.ts";
import { allOf, type Granted, grantedIn, type Results } from "./results.rules.ts";
import { resultsWords } from "./results.messages.ts";
import { statisticalSheets } from "./statistical-form.rules.ts";

/** Every table of the report, for the page, the sheet and the Word file alike; empty ones too. */
export const resultTables = (results: Results, language: Language): WordTable[] => {
  const words = resultsWords[language];
  const { byAward, bySeason, byKind, byStage, lacking } = words;
  const counted = [words.collectives, words.individuals, words.all];
  const total = countsOf(results.all);
  return [
    {
      caption: byAward.title,
      columns: [byAward.award, ...counted],
      rows: results.awards.map((one) => [awardOf(one.award).name[language], ...countsOf(one)]),
      total: [words.all, ...total],
    },
    {
      caption: bySeason.title,
      columns: [bySeason.season, bySeason.kind, ...counted],
      rows: results.seasons.map((season) => [
        season.name,
        words.seasonKinds[season.kind],
        ...countsOf(grantedIn([season])),
      ]),
      total: [words.all, "", ...total],
    },
    ...(["clusters", "provinces"] as const).map((places) => ({
      caption: words[places].title,
      columns: [words[places].name, ...counted],
      rows: results[places].map(({ name, ...granted }) => [
        name ?? words[places].others,
        ...countsOf(granted),
      ]),
      total: [words.all, ...total],
    })),
    {
      caption: byKind.title,
      columns: [byKind.kind, words.count, byKind.share],
      rows: results.kinds.map(({ kind, count }) => [
        words.kinds[kind],
        count,
        Math.round((count * 1000) / allOf(results.all)) / 10,
      ]),
    },
    {
      caption: byStage.title,
      columns: [byStage.stage, byStage.dealtWith, byStage.returned, byStage.late, byStage.days],
      rows: results.stages.map(({ stage, dealtWith, returned, late, days }) => [
        stage === "revision" ? byStage.revision : stageOf(stage).title[language],
        dealtWith,
        returned,
        late,
        days,
      ]),
    },
    {
      caption: lacking.title,
      columns: [lacking.what, lacking.count],
      rows: results.lacking.map(({ what, count }) => [
        what === "text" ? lacking.text : slots[what][language],
        count,
      ]),
    },
  ];
};

/** The tables as sheets, and the sector's statistical forms behind them. */
export const resultsWorkbook = (
  results: Results,
  campaigns: readonly Campaign[],
  language: Language,
): Workbook => {
  const words = resultsWords[language];
  const { asOf, period } = results;
  const running = asOf < lastDayOf(period) ? [words.running(shortDate(asOf))] : [];
  return {
    sheets: [
      ...resultTables(results, language).map(({ caption, columns, rows, total }) => ({
        name: caption,
        columns,
        rows: total ? [...rows, total] : rows,
        notes: [`${words.title}: ${words.period(period)}`, ...running],
      })),
      ...statisticalSheets(results, campaigns),
    ],
  };
};

const countsOf = (granted: Granted): number[] => [
  granted.collectives,
  granted.individuals,
  allOf(granted),
];
