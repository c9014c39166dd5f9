import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createScenarioContext, type CompletedScene } from "../demo/scenario.ts";
import { signedInBrowser } from "../demo/browser.ts";
import {
  type AwardFigure,
  compareAwards,
  type AwardComparison,
  matchesSource,
} from "./award-table.ts";
import { loadGroupsOf2021, nationalUsers } from "./clusters.ts";
import { compareAwardeesWithPlan, gatherDecisions } from "./gather-decisions.ts";
import { planSeason } from "./plan-season.ts";
import { playHalfYear } from "./play-half-year.ts";
import { buildSeasonRegistry, loadRegistry } from "./season-registry.ts";
import { startSeasonHost } from "./start-season-host.ts";

type SeasonRunOptions = {
  readonly figures: readonly AwardFigure[];
  readonly dataDir: string;
  readonly out: string;
  /** Called with the host's URL once it is ready. */
  readonly onReady: (url: string) => void;
  /** Called after each scene. */
  readonly onScene: (scene: CompletedScene) => void;
  /** Aborts the run. */
  readonly signal: AbortSignal;
};

/** The result of a simulated season: the award comparison, problems found, counters and timings. */
export type SeasonResult = {
  readonly exact: boolean;
  readonly awards: readonly AwardComparison[];
  /** One sentence per problem found. */
  readonly faults: readonly string[];
  readonly counted: Readonly<Record<CountName, number>>;
  readonly scenes: readonly CompletedScene[];
};

/** The counters of a simulated season, in the order in which they are printed. */
export const countNames = [
  "nominations",
  "decisions",
  "ballots",
  "mails",
  "executions",
  "stateTransitions",
  "tableRequests",
  "seconds",
  "peakMegabytes",
] as const;
export type CountName = (typeof countNames)[number];

const year = 2021;
const startDate = `${year}-04-05`;

/**
 * Simulates a season on a separate host process, then collects the decisions and compares them with
 * the expected figures.
 */
export const runSeason = async (run: SeasonRunOptions): Promise<SeasonResult> => {
  const groups = loadGroupsOf2021(startDate);
  const plan = planSeason(run.figures, groups);

  const startedAt = performance.now();
  await using host = await startSeasonHost({
    dataDir: run.dataDir,
    clockStart: `${startDate}T08:00:00+07:00`,
  });
  run.onReady(host.url);
  const scenes: CompletedScene[] = [];
  const progress = {
    isCompleted: () => false,
    markCompleted: (scene: CompletedScene) => {
      scenes.push(scene);
      run.onScene(scene);
    },
  };
  const play = async () => {
    await loadRegistry(host.url, buildSeasonRegistry(plan, groups));
    const played = await playHalfYear(createScenarioContext(host.url, progress), plan, groups);
    // Count before collecting the decisions, whose requests are not part of the season.
    const count = await host.count();
    const decisions = await gatherDecisions(host.url, played.decisions);
    const desk = await signedInBrowser(host.url, nationalUsers.desk);
    const report = await desk.download(`/reports/results/report.docx?year=${year}&part=H1`);
    return { played, decisions, report, count };
  };
  const { played, decisions, report, count } = await Promise.race([
    play(),
    host.failure,
    rejectOnAbort(run.signal),
  ]);

  rmSync(run.out, { recursive: true, force: true });
  mkdirSync(run.out, { recursive: true });
  for (const { number, pdf } of decisions)
    writeFileSync(join(run.out, decisionFileName(number)), pdf);
  writeFileSync(join(run.out, "bao-cao-6-thang.docx"), report);
  const { figures: granted, unexpected } = compareAwardeesWithPlan(decisions, plan.nominations);
  const awards = compareAwards(run.figures, granted);
  const faults = [
    ...unexpected.map((name) => `${name}: granted and not nominated`),
    ...decisions.flatMap(({ number, faults: found }) =>
      found.map((fault) => `${number}: ${fault}`),
    ),
    ...count.failed.map((execution) => `execution ${execution}`),
  ];
  return {
    awards,
    faults,
    scenes,
    exact: matchesSource(awards) && faults.length === 0,
    counted: {
      nominations: plan.nominations.length,
      decisions: decisions.length,
      ballots: played.ballots,
      mails: count.mails,
      executions: count.executions,
      stateTransitions: count.stateTransitions,
      tableRequests: count.tableRequests,
      seconds: Math.round((performance.now() - startedAt) / 100) / 10,
      peakMegabytes: count.peakMegabytes,
    },
  };
};

const decisionFileName = (number: string) => `quyet-dinh-${number.replaceAll("/", "-")}.pdf`;

export const rejectOnAbort = (signal: AbortSignal) =>
  new Promise<never>((_, reject) => {
    const onAbort = () => {
      reject(new Error("the season was interrupted"));
    };
    if (signal.aborted) onAbort();
    signal.addEventListener("abort", onAbort, { once: true });
  });
