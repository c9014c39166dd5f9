import { expect, it } from "vitest";
import { manifest } from "#functions/manifest.ts";
import { checkScheduledFunctions, healthyAnswers } from "#infra/scenarios/trial/unattended-work.ts";

it("the trial invokes every scheduled function", () => {
  const scheduled = Object.entries(manifest).filter(([, spec]) => spec.on?.schedule);
  expect(healthyAnswers.map(([name]) => name)).toEqual(scheduled.map(([name]) => name));
});

it("the trial fails if the sweep continued after a failure", async () => {
  const counts = { looked: 1, reminded: 0, resumed: 0, started: 0, restarted: 0, sessions: 0, decisions: 0, mails: 0 };
  const trial = { invoke: () => Promise.resolve({ ...counts, failed: 1 }) };
  const check = checkScheduledFunctions({ trial, step: (_name, _functions, run) => run() });
  await expect(check).rejects.toThrow(/SweepDeadlines answered .*"failed":1/u);
});
