import type { TestProject } from "vitest/node";
import { startSeasonCopy } from "./season-copy.ts";
import type { BrowserSeason } from "./seed-browser-season.ts";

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
  const { host, stage } = await startSeasonCopy();
  project.provide("stage", stage);
  return async () => {
    await host[Symbol.asyncDispose]();
  };
};
