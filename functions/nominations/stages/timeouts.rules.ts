import type { StageName } from "#schemas/catalogue/stages.ts";
import type { PlannedStage } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { councilVoteDue } from "#schemas/rules/council-day.rules.ts";
import { clusterVoteDue, dispatchDue } from "#schemas/rules/intake.rules.ts";
import { getAllowedDays } from "#schemas/values/allowed-days.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { dueOfWait, minWorkingDays, workingDaysToTimeoutSeconds } from "#schemas/values/working-days.ts";

type SeasonDates = Pick<Season, "allianceId" | "closes" | "councilMeets" | "daysPublished">;

/** AWS ends an execution after a year, so a longer timeout would never fire. */
const maxTimeoutSeconds = 365 * 86_400;

/**
 * Plans a workflow timeout for each stage of a dossier that is submitted now. Nobody knows yet when a stage will open,
 * so its timeout covers the longest punctual wait. The sweep serves a deadline that comes first. A correction has the
 * timeout of the stage that returned the dossier.
 */
export function planTimeouts(route: readonly StageName[], season: SeasonDates, now: Instant): PlannedStage[] {
  return route.map((name) => {
    const ownSeconds = workingDaysToTimeoutSeconds(countWorkingDays(name, route, season, now));
    const secondsUntilDue = secondsBetween(now, findEarliestDue(name, season, now));
    return { name, secondsToAnswer: Math.min(Math.max(ownSeconds, secondsUntilDue), maxTimeoutSeconds) };
  });
}

function countWorkingDays(
  stage: StageName,
  route: readonly StageName[],
  { daysPublished }: SeasonDates,
  now: Instant,
): number {
  const days = getAllowedDays(stage, now);

  // The desk has as many days to draft as the chairman then has to sign.
  const isDraftedByDesk = stage === "decision" && !route.includes("council-vote");
  if (isDraftedByDesk) return 2 * days;

  const awaitsObjections = stage === "council-vote" && daysPublished !== undefined;
  return awaitsObjections ? Math.max(days, daysPublished + minWorkingDays) : days;
}

/** Returns the deadline that a stage would have if it opened now. */
function findEarliestDue(stage: StageName, season: SeasonDates, now: Instant): Instant {
  if (stage === "cluster-vote") return clusterVoteDue(season, now);
  if (stage === "dispatch") return dispatchDue(season, now);

  const ownDue = dueOfWait(stage, now);
  return stage === "council-vote" ? councilVoteDue(season, ownDue) : ownDue;
}
