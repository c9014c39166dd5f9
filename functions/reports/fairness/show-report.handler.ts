import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { htmlReply, xlsxReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { buildFairnessReport, type FairnessData } from "./fairness-report.rules.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import { type FairnessPeriod, parseFairnessPeriod, yearsInPeriod, selectableYears } from "./period.rules.ts";
import { FairnessReportPage } from "./report-fairness.page.tsx";
import { buildFairnessWorkbook } from "./report-workbook.rules.ts";

type ReportRequest = Pick<SignedInRequest, "pageContext" | "viewer" | "query" | "path">;

const dependencies = [providers.clock, providers.makeWorkbook, providers.registry, providers.reportSums];

/** Serves the fairness report as a page or as a spreadsheet download. */
export async function showFairnessReport(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query, path }: ReportRequest,
): Promise<Reply> {
  const today = toLocalDate(deps.clock.now());
  const thisYear = Number(today.slice(0, 4));
  const period = parseFairnessPeriod(query, thisYear);
  const report = buildFairnessReport(await loadFairnessData(deps, period));

  const isDownload = path.split("?")[0]?.endsWith("/sheet.xlsx");
  if (isDownload) {
    const { language } = pageContext;
    const bytes = await deps.makeWorkbook(buildFairnessWorkbook(report, today, language));
    const name = fairnessMessages[language].sheetFile(period.from, period.to);
    return xlsxReply(bytes, name);
  }
  return htmlReply(pageContext, FairnessReportPage, { report, years: selectableYears(thisYear) });
}

/**
 * Loads the data for a fairness report. It reads totals aggregated at write time, so its reads grow with the period's
 * seasons, and not with nominations or other years.
 */
export async function loadFairnessData(
  deps: Pick<Deps, "clock" | "registry" | "reportSums">,
  period: FairnessPeriod,
): Promise<FairnessData> {
  const { registry, reportSums, clock } = deps;
  const { maxSessions, restYears } = fairnessRules;
  const years = yearsInPeriod(period);
  const [seasons, alliances, clusters, awards, sessions] = await Promise.all([
    registry.listSeasons(),
    registry.listAlliances(),
    loadLatestClusters(deps, years),
    reportSums.listAwardSums(period.from - restYears, period.to),
    reportSums.listComparedSessions(period.to, maxSessions),
  ]);

  const seasonIds = new Set(seasons.filter(({ year }) => years.includes(year)).map(({ id }) => id));
  const nominated = await mapInBatches([...seasonIds], (id) => reportSums.listNominationSums(id, period.award));
  const inPeriod = ({ seasonId }: { readonly seasonId: string }) => seasonIds.has(seasonId);

  return {
    period,
    today: toLocalDate(clock.now()),
    alliances,
    clusters,
    awards,
    nominated: nominated.flat(),
    compared: sessions.filter(inPeriod).flatMap(({ comparisons }) => comparisons),
    sessionsOmitted: sessions.length === maxSessions && sessions.slice(-1).some(inPeriod),
  };
}

async function loadLatestClusters({ registry }: Pick<Deps, "registry">, years: readonly number[]): Promise<Cluster[]> {
  for (const year of years.toReversed()) {
    const clusters = await registry.listClusters(year);
    if (clusters.length > 0) return clusters;
  }
  return [];
}

export const handler = page({
  name: "show-report",
  for: audiences.reportReaders,
  run: inject(dependencies, showFairnessReport),
});
