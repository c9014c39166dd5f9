import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Instant } from "#schemas/primitives.ts";

/** Covers a unit's list of people, which takes hundreds of references at once. */
const minSkippedReferences = 500;
const skippedReferencesPerHour = 20;

/**
 * Notes for the sweep that the work after a backup is lost. The lost dossiers' references have been emailed, so it also
 * skips more than can have been drawn. Idempotent.
 */
export function recordLostWork(deps: Pick<Deps, "clock" | "lostWork" | "sessions">, backupAt: Instant): Promise<void> {
  return retryOnConflict(async () => {
    const earlier = await deps.lostWork.find();
    const isKnown = earlier !== undefined && earlier.since <= backupAt && backupAt < earlier.until;
    if (isKnown) return;

    const until = deps.clock.now();
    const unfinished = await deps.sessions.listUnfinished();
    const sessionIds = unfinished
      .filter(({ state, opensAt }) => state === "tied" || (state === "open" && opensAt <= until))
      .map(({ id }) => id);

    // The backup may have been made before people were told of an earlier restore.
    const since = earlier && !earlier.isTold && earlier.since < backupAt ? earlier.since : backupAt;
    const loss = { since, until, sessionIds, toldProvinces: [], isTold: false, version: earlier?.version ?? 0 };
    await deps.lostWork.save(loss, countSkippedReferences(backupAt, until));
  });
}

function countSkippedReferences(backupAt: Instant, now: Instant): number {
  const hours = (Date.parse(now) - Date.parse(backupAt)) / 3_600_000;
  return minSkippedReferences + Math.ceil(hours * skippedReferencesPerHour);
}
