import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { signedInBrowser } from "../demo/browser.ts";
import { createScenarioContext, type CompletedScene } from "../demo/scenario.ts";
import { type AwardFigure, compareAwards, type AwardComparison, matchesSource } from "./award-table.ts";
import { allianceUsers, loadGroupsOf2021, nationalUsers } from "./clusters.ts";
import { compareAwardeesWithPlan, gatherDecisions } from "./gather-decisions.ts";
import { planSeason } from "./plan-season.ts";
import { playHalfYear } from "./play-half-year.ts";
import type { StopStage } from "./season-options.ts";
import { buildSeasonRegistry, loadRegistry } from "./season-registry.ts";
import { type HostCount, startSeasonHost } from "./start-season-host.ts";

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
  /** The forms that each role sent. */
  readonly forms: Readonly<Record<string, number>>;
  readonly longestMail: HostCount["longestMail"];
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

/** Starts a host process for the season. `guard` ends a wait if the host fails or the run is aborted. */
async function startSeason(run: Omit<SeasonRunOptions, "out">) {
  const groups = loadGroupsOf2021(startDate);
  const plan = planSeason(run.figures, groups);
  const host = await startSeasonHost({
    dataDir: run.dataDir,
    clockStart: `${startDate}T08:00:00+07:00`,
  });

  const scenes: CompletedScene[] = [];
  const context = createScenarioContext(host.url, {
    isCompleted: () => false,
    markCompleted: (scene) => {
      scenes.push(scene);
      run.onScene(scene);
    },
  });

  const guard = <T>(work: Promise<T>): Promise<T> => Promise.race([work, host.failure, rejectOnAbort(run.signal)]);
  const play = async (until?: StopStage) => {
    run.onReady(host.url);
    await guard(loadRegistry(host.url, buildSeasonRegistry(plan, groups)));
    const played = await guard(playHalfYear(context, plan, groups, until));
    // Counting also waits until the workflows have settled.
    return { played, count: await guard(host.count()) };
  };

  return { ...host, plan, scenes, guard, play };
}

/** Plays a season up to a stage, and returns an address to sign in with for each role. */
export async function runSeasonUntil(
  run: Omit<SeasonRunOptions, "out">,
  until: StopStage,
): Promise<Readonly<Record<string, string>>> {
  await using season = await startSeason(run);
  await season.play(until);
  const unit = season.plan.nominators.find(({ kind }) => kind === "cooperative");
  const { council, ...national } = nationalUsers;
  return {
    ...(unit && { officer: unit.officer, reviewer: allianceUsers(unit).reviewer }),
    ...national,
    council: council.at(-1) ?? "",
  };
}

/** Plays a whole season, then collects the decisions and compares them with the expected figures. */
export async function runSeason(run: SeasonRunOptions): Promise<SeasonResult> {
  const startedAt = performance.now();
  await using season = await startSeason(run);
  const { url, plan, scenes, guard } = season;
  const { played, count } = await season.play();
  const decisions = await guard(gatherDecisions(url, played.decisions));
  const desk = await guard(signedInBrowser(url, nationalUsers.desk));
  const report = await guard(desk.download(`/reports/results/report.docx?year=${year}&part=H1`));

  rmSync(run.out, { recursive: true, force: true });
  mkdirSync(run.out, { recursive: true });
  for (const { number, pdf } of decisions) writeFileSync(join(run.out, decisionFileName(number)), pdf);
  writeFileSync(join(run.out, "bao-cao-6-thang.docx"), report);

  const { figures: granted, unexpected } = compareAwardeesWithPlan(decisions, plan.nominations);
  const awards = compareAwards(run.figures, granted);
  const faults = [
    ...unexpected.map((name) => `${name}: granted and not nominated`),
    ...decisions.flatMap(({ number, faults: found }) => found.map((fault) => `${number}: ${fault}`)),
    ...count.failed.map((execution) => `execution ${execution}`),
  ];

  return {
    awards,
    faults,
    scenes,
    forms: played.forms,
    longestMail: count.longestMail,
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
}

const decisionFileName = (number: string) => `quyet-dinh-${number.replaceAll("/", "-")}.pdf`;

export const rejectOnAbort = (signal: AbortSignal) =>
  new Promise<never>((_, reject) => {
    const onAbort = () => {
      reject(new Error("the season was interrupted"));
    };
    if (signal.aborted) onAbort();
    signal.addEventListener("abort", onAbort, { once: true });
  });
