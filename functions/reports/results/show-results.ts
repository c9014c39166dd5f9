import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { reportSeat } from "../../platform/pure/permissions.ts";
import { show, spreadsheet, wordFile, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { yearsUpTo } from "../fairness/period.rules.ts";
import { type Period, readPeriod, sumsOf } from "./period.rules.ts";
import { reportDocument } from "./report-document.rules.ts";
import { resultsWorkbook } from "./result-tables.rules.ts";
import { type Results, resultsOf } from "./results.rules.ts";
import { ResultsPage } from "./results.page.tsx";

type ResultsVisit = Pick<SignedInVisit, "frame" | "viewer" | "query" | "params">;

const dependencies = [
  providers.clock,
  providers.makeDocument,
  providers.makeWorkbook,
  providers.registry,
  providers.reportSums,
];

/** The half-year or yearly report as a page, as tables, or as a text to go on with. */
export const showResults =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, query, params }: ResultsVisit): Promise<Reply> => {
    if (!reportSeat(viewer)) throw new Forbidden("desk");
    const today = dayOf(world.clock.now());
    const period = readPeriod(query, today);
    const results = await gatherResults(world)(period);
    const name = `ket-qua-khen-thuong-${sumsOf(period)}`;
    switch (params["file"]) {
      case undefined:
        return show(ResultsPage({ frame, results, years: yearsUpTo(Number(today.slice(0, 4))) }));
      case "report.docx":
        return wordFile(await world.makeDocument(reportDocument(results, today)), `${name}.docx`);
      case "sheet.xlsx": {
        const { registry } = world;
        const campaigns = await registry.campaignsOf(await registry.seasons());
        const workbook = resultsWorkbook(results, campaigns, frame.language);
        return spreadsheet(await world.makeWorkbook(workbook), `${name}.xlsx`);
      }
      default:
        throw new NotFound("file");
    }
  };

/** Reads what a report is made of: sums of its own period, however much they are the sum of. */
export const gatherResults =
  ({ clock, registry, reportSums }: Pick<World, "clock" | "registry" | "reportSums">) =>
  async (period: Period): Promise<Results> => {
    const [alliances, clusters, seasons, granted, dealtWith] = await Promise.all([
      registry.alliances(),
      registry.clusters(period.year),
      registry.seasons(),
      reportSums.granted(sumsOf(period)),
      reportSums.dealtWith(sumsOf(period)),
    ]);
    const today = dayOf(clock.now());
    return resultsOf({ period, today, alliances, clusters, seasons, granted, dealtWith });
  };

export const handler = page({
  name: "show-results",
  for: "signed-in",
  run: inject(dependencies, showResults),
});
