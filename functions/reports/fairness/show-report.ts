import { fairnessRules } from "../../../schemas/catalogue/fairness-rules.ts";
import type { Cluster } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { reportSeat } from "../../platform/pure/permissions.ts";
import { show, spreadsheet, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { fairnessReport, type Material } from "./fairness-report.rules.ts";
import { fairnessWords } from "./fairness.messages.ts";
import { type Period, readPeriod, yearsOf, yearsUpTo } from "./period.rules.ts";
import { ReportFairnessPage } from "./report-fairness.page.tsx";
import { reportWorkbook } from "./report-workbook.rules.ts";

type ReportVisit = Pick<SignedInVisit, "frame" | "viewer" | "query" | "path">;

const dependencies = [
  providers.clock,
  providers.makeWorkbook,
  providers.registry,
  providers.reportSums,
];

/** The fairness report as a page, or all its tables as one sheet to download. */
export const showReport =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, query, path }: ReportVisit): Promise<Reply> => {
    if (!reportSeat(viewer)) throw new Forbidden("desk");
    const today = dayOf(world.clock.now());
    const thisYear = Number(today.slice(0, 4));
    const period = readPeriod(query, thisYear);
    const report = fairnessReport(await gatherFairness(world)(period));
    if (path.split("?")[0]?.endsWith("/sheet.xlsx")) {
      const { language } = frame;
      const bytes = await world.makeWorkbook(reportWorkbook(report, today, language));
      const name = fairnessWords[language].sheetFile(period.from, period.to);
      return spreadsheet(bytes, name);
    }
    return show(ReportFairnessPage({ frame, report, years: yearsUpTo(thisYear) }));
  };

/**
 * Reads what a fairness report is made of: sums that were added up when they were written, so that it takes as few
 * requests however many nominations and awards there are.
 */
export const gatherFairness =
  (world: Pick<World, "clock" | "registry" | "reportSums">) =>
  async (period: Period): Promise<Material> => {
    const { registry, reportSums, clock } = world;
    const { mostSessions } = fairnessRules;
    const years = yearsOf(period);
    const [seasons, alliances, clusters, nominated, awards, sessions] = await Promise.all([
      registry.seasons(),
      registry.alliances(),
      latestClusters(world, years),
      reportSums.nominations(),
      reportSums.awards(),
      reportSums.compared(period.to, mostSessions),
    ]);
    const within = new Set(seasons.filter(({ year }) => years.includes(year)).map(({ id }) => id));
    const inPeriod = ({ seasonId }: { readonly seasonId: string }) => within.has(seasonId);
    return {
      period,
      today: dayOf(clock.now()),
      alliances,
      clusters,
      awards,
      nominated: nominated.filter(inPeriod),
      compared: sessions.filter(inPeriod).flatMap(({ comparisons }) => comparisons),
      unread: sessions.length === mostSessions && sessions.slice(-1).some(inPeriod),
    };
  };

const latestClusters = async (
  { registry }: Pick<World, "registry">,
  years: readonly number[],
): Promise<Cluster[]> => {
  for (const year of years.toReversed()) {
    const clusters = await registry.clusters(year);
    if (clusters.length > 0) return clusters;
  }
  return [];
};

export const handler = page({
  name: "show-report",
  for: "signed-in",
  run: inject(dependencies, showReport),
});
