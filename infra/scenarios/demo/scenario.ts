import * as z from "zod";
import { errorCodeOf } from "#infra/local/errors.ts";
import type { Instant } from "#schemas/primitives.ts";
import { closeBrowsers } from "./browser.ts";

/** A completed step of a demo scenario: its virtual time, description and real duration. */
export type CompletedScene = {
  readonly at: string;
  readonly what: string;
  readonly milliseconds: number;
};

/** The context in which a demo scenario drives the product through its pages and emails. */
export type ScenarioContext = {
  readonly baseUrl: string;
  /** Advances the clock to `at` (Vietnam time) and runs one step, unless it has already completed. */
  readonly scene: (at: string, what: string, act: () => Promise<void>) => Promise<void>;
};

/** Tracks which scenes of a demo scenario have completed, so that an interrupted run can resume. */
export type SceneProgress = {
  readonly isCompleted: (at: string) => boolean;
  readonly markCompleted: (scene: CompletedScene) => void;
};

const untrackedProgress: SceneProgress = {
  isCompleted: () => false,
  markCompleted: () => undefined,
};

/**
 * Creates the scenario context for a host. Completed scenes are skipped and an interrupted one restarts, so every
 * action in a scene must be idempotent.
 */
export const createScenarioContext = (
  baseUrl: string,
  progress: SceneProgress = untrackedProgress,
): ScenarioContext => ({
  baseUrl,
  scene: async (at, what, act) => {
    if (progress.isCompleted(at)) return;
    await advanceClockTo(baseUrl, at);
    closeBrowsers();
    const startedAt = performance.now();
    await act();
    progress.markCompleted({ at, what, milliseconds: Math.round(performance.now() - startedAt) });
  },
});

const ClockResponse = z.object({ now: z.string() });

/** Advances the virtual clock to a Vietnam time such as `2022-10-16T16:20`. Never moves it back. */
export async function advanceClockTo(baseUrl: string, vietnamTime: string): Promise<void> {
  await advanceClockToInstant(baseUrl, new Date(`${vietnamTime}:00+07:00`).toISOString());
}

export async function advanceClockToInstant(baseUrl: string, to: Instant): Promise<void> {
  const { now } = ClockResponse.parse(await (await fetch(`${baseUrl}/_local/clock`)).json());
  if (now >= to) return;
  const response = await moveClock(baseUrl, { to });
  if (!response.ok) throw new Error(`Advancing the clock to ${to} failed: ${await response.text()}`);
}

/** `fetch` gives up after five minutes while the host goes on. A second move, of zero length, then waits for the first. */
async function moveClock(baseUrl: string, move: { to: string } | { advance: string }): Promise<Response> {
  try {
    const headers = { "content-type": "application/json" };
    return await fetch(`${baseUrl}/_local/clock`, { method: "POST", headers, body: JSON.stringify(move) });
  } catch (error) {
    if (!(error instanceof Error) || errorCodeOf(error.cause) !== "UND_ERR_HEADERS_TIMEOUT") throw error;
    return moveClock(baseUrl, { advance: "PT0S" });
  }
}

/** Runs `action` on each item in order, with at most `concurrency` in progress. */
export async function forEachConcurrently<T>(
  concurrency: number,
  items: readonly T[],
  action: (item: T) => Promise<unknown>,
): Promise<void> {
  const remaining = items.values();
  const worker = async () => {
    for (const item of remaining) await action(item);
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
}
