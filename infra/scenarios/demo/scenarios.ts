import { rmSync } from "node:fs";
import { join } from "node:path";
import { readTextFile, writeFileAtomically } from "#infra/local/host/data-folder/state-files.ts";
import type { Host } from "#infra/local/host/host.ts";
import { createDemoContext, playDemoYear } from "./play-year.ts";
import { seedBlocInProgress } from "./province/seed-bloc.ts";
import type { ScenarioContext, CompletedScene, SceneProgress } from "./scenario.ts";
import { seedSeasonInProgress } from "./seed.ts";

/** The scenarios that can populate a data folder: a season in progress, or a whole year up to the decision. */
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

/** Opens the scene progress stored in a data folder, one line per scene. Calls `onCompleted` after each scene. */
export function openSceneProgress(
  folder: string,
  onCompleted: (scene: CompletedScene) => void = () => undefined,
): SceneProgress {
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
}

/** Records that a scenario has started, so that a host restarted after a kill resumes it. */
export function markScenarioStarted(folder: string, name: ScenarioName): void {
  writeFileAtomically(inProgressPath(folder), name);
}

export function markScenarioFinished(folder: string, name: ScenarioName): void {
  writeFileAtomically(finishedPath(folder), name);
  rmSync(inProgressPath(folder), { force: true });
}

/** A demonstration that a data folder still needs. */
export type UnfinishedDemo = {
  /** Whether an earlier start left it unfinished. */
  readonly wasBegun: boolean;
  readonly listScenes: () => readonly { readonly what: string; readonly isCompleted: boolean }[];
  /** Plays the remaining scenes. Their actions are idempotent, so it may be called again after a failure. */
  readonly play: () => Promise<void>;
};

/** Returns the interrupted scenario, or for a new data folder the season in progress. */
export async function findUnfinishedDemo(host: Host): Promise<UnfinishedDemo | undefined> {
  const interrupted = readTextFile(inProgressPath(host.folder)) ?? "";
  const wasBegun = isScenarioName(interrupted);
  if (!wasBegun && readTextFile(finishedPath(host.folder)) !== undefined) return undefined;

  const name = wasBegun ? interrupted : "season-in-flight";
  const scenes = await listScenes(name, host.url);
  const progress = openSceneProgress(host.folder, ({ at, what }) => {
    console.error(`  ${at.slice(0, 10)}  ${what}`);
  });

  return {
    wasBegun,
    listScenes: () => scenes.map(({ at, what }) => ({ what, isCompleted: progress.isCompleted(at) })),
    play: async () => {
      markScenarioStarted(host.folder, name);
      // A repeated scene must see all that its first run has set in motion.
      await host.settled();
      await scenarios[name](createDemoContext(host, progress));
      // Run the sweep now, so that its counts and findings do not take up to an hour to appear.
      await host.invoke("SweepDeadlines", {});
      markScenarioFinished(host.folder, name);
    },
  };
}

/** A scenario acts only inside its scenes, so a run that skips them all changes nothing. */
async function listScenes(name: ScenarioName, baseUrl: string) {
  const scenes: Pick<CompletedScene, "at" | "what">[] = [];
  await scenarios[name]({
    baseUrl,
    scene: (at, what) => {
      scenes.push({ at, what });
      return Promise.resolve();
    },
  });
  return scenes;
}
