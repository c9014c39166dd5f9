import type { TestProject } from "vitest/node";
import { startSeasonHost } from "../journeys/season-host.ts";
import { seedBrowserSeason, type BrowserSeason } from "./seed-browser-season.ts";

declare module "vitest" {
  // Vitest types `provide` and `inject` from an interface with this name.
  // oxlint-disable-next-line typescript/consistent-type-definitions
  export interface ProvidedContext {
    stage: BrowserSeason;
  }
}

/**
 * Vitest global setup: starts one seeded host for all browser tests. Returns the teardown function.
 */
export const setup = async (project: TestProject): Promise<() => Promise<void>> => {
  const season = await startSeasonHost();
  project.provide("stage", await seedBrowserSeason(season));
  return async () => {
    await season[Symbol.asyncDispose]();
  };
};
