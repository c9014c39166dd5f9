import type { PendingStage } from "#functions/nominations/stages/waiting.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { findPlacesLeft } from "#functions/votes/session/open/places-left.ts";
import { hasUnitEnded } from "#schemas/rules/ended-unit.rules.ts";
import { lacksPlace } from "#schemas/rules/no-place.rules.ts";
import type { EscalateStageOutput } from "#schemas/runtime/steps.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { applyDeadline, waitUntil } from "./stage-timeout.ts";

export type RevisionTimeoutDeps = Pick<
  Deps,
  "clock" | "decisions" | "nominations" | "registry" | "sessions" | "submissions"
>;

/** Applies the deadline of a returned dossier, which also depends on its unit and on the places that are left. */
export async function applyRevisionDeadline(
  deps: RevisionTimeoutDeps,
  pending: PendingStage,
): Promise<EscalateStageOutput> {
  const now = deps.clock.now();
  const awaitsSweep = (await isOwnerGone(deps, pending)) || (await awaitsFreshDeadline(deps, pending));
  if (awaitsSweep) return waitUntil(dueAfterWorkingDays(now, 1), now);
  return applyDeadline(deps, pending);
}

/** A unit that has ended cannot resubmit, so it is not late. The sweep passes its dossier on, or ends it with that reason. */
async function isOwnerGone({ clock, registry }: RevisionTimeoutDeps, { nomination }: PendingStage): Promise<boolean> {
  const unit = await registry.findOrganisation(nomination.ownerId);
  return unit !== undefined && hasUnitEnded(unit, toLocalDate(clock.now()));
}

/** A place that was added since the last sweep saves the dossier. The next sweep tells its unit. */
async function awaitsFreshDeadline(deps: RevisionTimeoutDeps, { nomination }: PendingStage): Promise<boolean> {
  return lacksPlace(nomination) && (await findPlacesLeft(deps, nomination))?.isFull === false;
}
