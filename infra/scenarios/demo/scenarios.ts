import { rmSync } from "node:fs";
import { join } from "node:path";
import { readTextFile, writeFileAtomically } from "../../local/host/data-folder/state-files.ts";
import type { Host } from "../../local/host/host.ts";
import { playDemoYear } from "./play-year.ts";
import { seedBlocInProgress } from "./province/seed-bloc.ts";
import { createScenarioContext, type ScenarioContext, type CompletedScene, type SceneProgress } from "./scenario.ts";
import { seedSeasonInProgress } from "./seed.ts";

/**
 * The scenarios that can populate a data folder: a season in progress, or a whole year up to the
 * decision.
 */
const scenarios = {
  "season-in-flight": async (scenario) => {
    await seedSeasonInProgress(scenario);
    await seedBlocInProgress(scenario, "2022-10-10T09:35");
  },
  "tay-nguyen-2022": playDemoYear,
} as const satisfies Readonly<Record<string, (scenario: ScenarioContext) => Promise<unknown>>>;

type ScenarioName = keyof typeof scenarios;

const isScenarioName = (name: string): name is ScenarioName => Object.hasOwn(scenarios, name);
const inProgressPath = (folder: string) => join(folder, "play-under-way.txt");
const finishedPath = (folder: string) => join(folder, "played.txt");

/**
 * Opens the scene progress stored in a data folder, one line per scene. Calls `onCompleted` after
 * each scene.
 */
export const openSceneProgress = (
  folder: string,
  onCompleted: (scene: CompletedScene) => void = () => undefined,
): SceneProgress => {
  const file = join(folder, "scenes-played.txt");
  const done = new Set((readTextFile(file) ?? "").split("\n"));
  return {
    isCompleted: (at) => done.has(at),
    markCompleted: (scene) => {
      done.add(scene.at);
      writeFileAtomically(file, [...done].join("\n"));
      onCompleted(scene);
    },
  };
};

/** Records that a scenario has started, so that a host restarted after a kill resumes it. */
export const markScenarioStarted = (folder: string, name: ScenarioName): void => {
  writeFileAtomically(inProgressPath(folder), name);
};

export const markScenarioFinished = (folder: string, name: ScenarioName): void => {
  writeFileAtomically(finishedPath(folder), name);
  rmSync(inProgressPath(folder), { force: true });
};

/**
 * Resumes an interrupted scenario, or seeds a new data folder with the season in progress. Scenario
 * actions are idempotent, so nothing is done twice.
 */
export const resumeOrSeedDemo = async (host: Host): Promise<void> => {
  const interrupted = readTextFile(inProgressPath(host.folder)) ?? "";
  if (!isScenarioName(interrupted) && readTextFile(finishedPath(host.folder)) !== undefined) return;
  const name = isScenarioName(interrupted) ? interrupted : "season-in-flight";
  markScenarioStarted(host.folder, name);
  // Progress goes to stderr, because callers read the address from the first line of stdout.
  console.error("suy-ton: seeding the new data folder with a demo season, once");
  const progress = openSceneProgress(host.folder, ({ at, what }) => {
    console.error(`  ${at.slice(0, 10)}  ${what}`);
  });
  await scenarios[name](createScenarioContext(host.url, progress));
  // Run the sweep now, so that its counts and findings do not take up to an hour to appear.
  await host.invoke("SweepDeadlines", {});
  markScenarioFinished(host.folder, name);
};
