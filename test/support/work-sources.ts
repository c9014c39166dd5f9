import { createFindings } from "#functions/jobs/reminders/follow-up.ts";
import type { ReminderDeps } from "#functions/jobs/reminders/reminder-round.ts";
import { workSources } from "#functions/jobs/reminders/sources.ts";
import { createSweepSteps } from "#functions/jobs/sweep-steps.ts";

/** Runs one of the sweep's reminder steps alone, and returns the number of emails. */
export function runWorkSource(deps: ReminderDeps, step: (typeof workSources)[number][0]): Promise<number> {
  const [, followUpAll] = workSources.find(([name]) => name === step)!;
  return followUpAll(deps, { ...createSweepSteps(), findings: createFindings() });
}
